import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientDuplexStream, ServiceError } from '@grpc/grpc-js';
import type { Client } from './client';
import { convert, isTemporary, SluiceError, warn } from './errors';
import { pauseMs, SILENCE_MS } from './failover';
import type * as api from './generated/api';

const HEARTBEAT_MS = 500;

export interface ConsumeOptions extends api.GroupJoinInit {
  streamName: string;
  groupName: string;
  /** Ends the iteration once the current batch is checkpointed. */
  signal?: AbortSignal;
  /** Hears of each checkpoint that is stored. */
  onCheckpoint?: (checkpoint: api.ShardCheckpoint) => void;
}

/**
 * Iterates over the batches of the shards that a consumer group gives this member. A batch is checkpointed when the
 * loop asks for the next, so one that throws or breaks comes again. A blocked event loop sends no heartbeats; raise
 * `timeoutSeconds` for that.
 */
export async function* consume(client: Client, options: ConsumeOptions): AsyncGenerator<api.ShardRecords, void> {
  const join = { ...options, memberName: options.memberName || `node-${randomUUID()}` };
  for (let failures = 0; !options.signal?.aborted; failures++) {
    const node = client.failover.pick();
    const session = new Session(client.stub('ConsumerGroupService', node).consumeStream());
    try {
      yield* session.run(join);
    } catch (error) {
      if (!isTemporary(error)) throw error;
      warn(`joining ${options.groupName} again`, error);
      client.failover.report(node, error);
      if (session.heard) failures = 0;
      await sleep(pauseMs(failures));
    }
  }
}

/** One call to one node. It reads only a few responses ahead, so the node holds back the rest. */
class Session {
  heard = false;
  private readonly responses: AsyncIterator<api.ConsumeStreamResponse>;
  private readonly owned = new Map<string, number>();
  private unanswered = 0;

  constructor(private readonly call: ClientDuplexStream<api.ConsumeStreamRequestInit, api.ConsumeStreamResponse>) {
    this.responses = call[Symbol.asyncIterator]();
  }

  async *run({ signal, onCheckpoint, ...join }: ConsumeOptions) {
    this.call.write({ join });
    const heartbeats = setInterval(() => this.call.write({ heartbeat: {} }), HEARTBEAT_MS);
    try {
      while (this.unanswered || !signal?.aborted) {
        const { assigned, lost, stalled, revoking, checkpointed, records: batch } = await this.receive();
        if (assigned) {
          this.owned.set(assigned.shardId, assigned.fencingNumber);
          this.call.write({ poll: assigned });
        } else if (stalled) {
          warn('cannot read a shard, will retry', new SluiceError('ServiceUnavailable', stalled.reason));
        } else if (lost) {
          this.owned.delete(lost.shardId);
        } else if (revoking && this.owns(revoking)) {
          this.checkpoint(revoking, { release: true });
        } else if (checkpointed?.checkpoint) {
          this.unanswered--;
          if (!checkpointed.fenced) onCheckpoint?.(checkpointed.checkpoint);
        } else if (batch?.lease && this.owns(batch.lease) && !signal?.aborted) {
          const sequenceNumber = batch.records.at(-1)?.sequenceNumber;
          if (sequenceNumber) yield batch;
          this.checkpoint(batch.lease, { sequenceNumber, endOfShard: batch.endOfShard });
        }
      }
    } finally {
      clearInterval(heartbeats);
      this.call.on('error', () => {}).cancel();
    }
  }

  private owns(lease: api.Lease) {
    return this.owned.get(lease.shardId) === lease.fencingNumber;
  }

  private checkpoint(lease: api.Lease, progress: api.ShardCheckpointInit) {
    this.unanswered++;
    this.call.write({ checkpoint: { lease, ...progress } });
    if (progress.release || progress.endOfShard) this.owned.delete(lease.shardId);
    else this.call.write({ poll: lease });
  }

  private async receive(): Promise<api.ConsumeStreamResponse> {
    let silence: NodeJS.Timeout | undefined;
    const next = await new Promise<IteratorResult<api.ConsumeStreamResponse>>((resolve, reject) => {
      silence = setTimeout(
        () => reject(new SluiceError('DEADLINE_EXCEEDED', 'the node sends no heartbeats')),
        SILENCE_MS,
      );
      this.responses.next().then(resolve, (error: ServiceError) => reject(error.metadata ? convert(error) : error));
    }).finally(() => clearTimeout(silence));
    if (next.done) throw new SluiceError('UNAVAILABLE', 'the node has ended the call');
    this.heard = true;
    return next.value;
  }
}
