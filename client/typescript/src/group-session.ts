import { setImmediate } from 'node:timers/promises';
import { api as services } from './contracts';
import { reasonOf, SluiceError, warn } from './errors';
import { type Failover, SILENCE_MS } from './failover';
import type * as api from './generated/api';
import { type Patience, Stream, TICK_MS } from './stream';

const HEARTBEAT_TICKS = 5;
const BUFFER_BYTES = 64 << 20;
const RECORD_OVERHEAD_BYTES = 400;
const TIMEOUT_SECONDS_DEFAULT = 3;

/** The next records of a shard. */
export interface Batch extends api.ShardRecords {
  /** Aborts when the shard is taken away, so that another member processes the batch again. */
  readonly signal: AbortSignal;
  /** Sends one of its records to the member's `deadLetterQueue`, when the batch is checkpointed. */
  readonly deadLetter: (record: api.ShardRecord, reason: unknown) => void;
}

/**
 * One call of a member to one node. Each shard has at most one batch here. What arrives is read at once, so that a
 * shard which is taken away does not wait behind the batches of the others.
 */
export class GroupSession {
  heard = false;
  private readonly stream: Stream<api.ConsumeStreamRequestInit, api.ConsumeStreamResponse>;
  private readonly owned = new Map<string, number>();
  private readonly ready = new Map<string, { batch: api.ShardRecords; lease: api.Lease; bytes: number }>();
  private current?: { lease: api.Lease; controller: AbortController; revoked?: boolean };
  private bufferedBytes = 0;
  private unanswered = 0;
  private ticks = 0;
  private quietTicks = 0;
  private tickedAt = performance.now();
  private failure?: unknown;
  private wake = () => {};

  constructor(
    failover: Failover,
    private readonly join: api.GroupJoinInit,
    private readonly patience: Patience,
    private readonly onCheckpoint?: (checkpoint: api.ShardCheckpoint) => void,
  ) {
    this.stream = new Stream(
      failover,
      (connection) => failover.stub(services.ConsumerGroupService, () => connection).consumeStream(),
      (response) => {
        try {
          this.take(response);
        } catch (error) {
          this.fail(error);
        }
        this.wake();
      },
    );
    this.stream.call.write({ join });
  }

  async *batches(signal?: AbortSignal): AsyncGenerator<Batch, void> {
    const ticks = setInterval(() => this.tick(), TICK_MS);
    try {
      while (!signal?.aborted) {
        await this.read(!this.ready.size);
        const [next] = this.ready.values();
        if (next && !signal?.aborted) yield* this.process(next.batch, next.lease);
      }
      const until = performance.now() + SILENCE_MS;
      while (this.unanswered && performance.now() < until) await this.read(true);
    } finally {
      clearInterval(ticks);
      this.stream.cancel();
    }
  }

  /** Always lets the event loop turn, also between batches that are processed without waiting. */
  private async read(wait: boolean) {
    await (wait ? new Promise<void>((wake) => (this.wake = wake)) : setImmediate());
    this.noticePause();
    if (this.failure) throw this.failure;
  }

  private tick() {
    this.noticePause();
    this.tickedAt = performance.now();
    this.wake();
    if (this.failure) return;
    if (++this.ticks % HEARTBEAT_TICKS === 0) this.stream.call.write({ heartbeat: {} });
    // Counts ticks and not time, so that a blocked event loop is not blamed on the node.
    if (!this.stream.call.isPaused() && ++this.quietTicks * TICK_MS > this.patience.ms) {
      this.patience.ranOut();
      this.fail(this.stream.abandon());
    }
  }

  /** After a long pause the shards have other owners, though no message may have said so yet. */
  private noticePause() {
    if (performance.now() - this.tickedAt > (this.join.timeoutSeconds || TIMEOUT_SECONDS_DEFAULT) * 1_000) {
      this.fail(new SluiceError('CANCELLED', 'this process sent no heartbeats for longer than its timeout'));
    }
  }

  private fail(error: unknown) {
    this.failure ??= error;
    this.current?.controller.abort(new SluiceError('LeaseLost', 'the member has lost its node'));
  }

  private take(response: api.ConsumeStreamResponse | SluiceError) {
    if (response instanceof SluiceError) throw response;
    [this.heard, this.quietTicks] = [true, 0];
    const { assigned, lost, stalled, revoking, checkpointed, records: batch } = response;
    if (assigned) {
      this.dropBatch(assigned.shardId);
      this.owned.set(assigned.shardId, assigned.fencingNumber);
      this.stream.call.write({ poll: assigned });
    } else if (stalled) {
      warn('cannot read a shard, will retry', new SluiceError('ServiceUnavailable', stalled.reason));
    } else if (lost) {
      this.lose(lost);
    } else if (revoking && this.owns(revoking)) {
      if (this.current && isSame(this.current.lease, revoking)) this.current.revoked = true;
      else this.checkpoint(revoking, { release: true });
    } else if (checkpointed?.checkpoint?.lease) {
      this.unanswered--;
      if (checkpointed.fenced) this.lose(checkpointed.checkpoint.lease);
      else this.onCheckpoint?.(checkpointed.checkpoint);
    } else if (batch?.lease && this.owns(batch.lease)) {
      const bytes = batch.records.reduce((sum, { data }) => sum + data.length + RECORD_OVERHEAD_BYTES, 0);
      this.ready.set(batch.lease.shardId, { batch, lease: { ...batch.lease }, bytes });
      // While the buffer is full, the node holds back the rest.
      if ((this.bufferedBytes += bytes) > BUFFER_BYTES) this.stream.call.pause();
    }
  }

  private *process(batch: api.ShardRecords, lease: api.Lease): Generator<Batch, void> {
    this.dropBatch(lease.shardId);
    const [sequenceNumber, { endOfShard }] = [batch.records.at(-1)?.sequenceNumber, batch];
    const failures = new Map<string, string>();
    const deadLetter = (record: api.ShardRecord, reason: unknown) => {
      if (!this.join.deadLetterQueue) throw new TypeError('this member has no deadLetterQueue');
      if (this.current !== current || !batch.records.includes(record)) {
        throw new TypeError('the record is not of the current batch');
      }
      failures.set(record.sequenceNumber, reasonOf(reason, 1_024));
    };
    const current = (this.current = { lease, controller: new AbortController(), revoked: false });
    const extras = { signal: { value: current.controller.signal }, deadLetter: { value: deadLetter } };
    if (sequenceNumber) yield Object.defineProperties(batch, extras) as Batch;
    this.current = undefined;
    if (this.failure || !this.owns(lease)) return;
    for (const failed of [...failures.keys()].sort()) {
      this.checkpoint(lease, { sequenceNumber: failed, failure: failures.get(failed) });
    }
    this.checkpoint(lease, { sequenceNumber, endOfShard, release: current.revoked && !endOfShard });
    if (this.owns(lease)) this.stream.call.write({ poll: lease });
  }

  private owns(lease: api.Lease) {
    return this.owned.get(lease.shardId) === lease.fencingNumber;
  }

  private lose(lease: api.Lease) {
    if (!this.owns(lease)) return;
    this.disown(lease);
    if (this.current && isSame(this.current.lease, lease)) {
      this.current.controller.abort(new SluiceError('LeaseLost', 'the shard was taken away'));
    }
  }

  private disown({ shardId }: api.Lease) {
    this.owned.delete(shardId);
    this.dropBatch(shardId);
  }

  private dropBatch(shardId: string) {
    this.bufferedBytes -= this.ready.get(shardId)?.bytes ?? 0;
    this.ready.delete(shardId);
    if (this.bufferedBytes <= BUFFER_BYTES && this.stream.call.isPaused()) this.stream.call.resume();
  }

  private checkpoint(lease: api.Lease, progress: api.ShardCheckpointInit) {
    this.unanswered++;
    this.stream.call.write({ checkpoint: { lease, ...progress } });
    if (progress.release || progress.endOfShard) this.disown(lease);
  }
}

const isSame = (a: api.Lease, b: api.Lease) => a.shardId === b.shardId && a.fencingNumber === b.fencingNumber;
