import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import type { CallOptions } from './calls';
import type { Client } from './client';
import { isInvalidRequest, isTemporary, SluiceError } from './errors';
import { pauseMs } from './failover';
import { FailedKeys, Flushes } from './failures';

const LANES = 4;
const BATCH_BYTES_MAX = 250_000;
const ENTRY_OVERHEAD_BYTES = 500;
/** The messages of a batch share a deadline, so theirs must not lie further apart. */
const DEADLINE_SPREAD_MS = 1_000;

interface Pending<Entry, Result> {
  entry: Entry;
  key: string;
  size: number;
  number: number;
  deadline: number;
  /** The size of a batch that begins with it. */
  batchMax: number;
  throttled?: Error;
  resolve(result: Result): void;
  reject(error: Error): void;
}

/** Sends what has gathered while the last calls were in flight. Each key has one call at a time. */
export abstract class Producer<Entry, Result> {
  protected readonly batchMax: number = 100;
  readonly #lanes = new Map<number, Pending<Entry, Result>[]>();
  readonly #waiters: (() => void)[] = [];
  readonly #failedKeys = new FailedKeys();
  readonly #flushes = new Flushes();
  readonly #bufferBytes: number;
  #usedBytes = 0;
  #filling = 0;
  /** The lane that waits for the end of this turn of the event loop before its first call. */
  #gathering?: number;

  constructor(
    protected readonly client: Client,
    protected readonly name: string,
    bufferBytes = 8 << 20,
  ) {
    this.#bufferBytes = bufferBytes;
  }

  /**
   * Resolves once the buffer has room for more, so await it. `stored` tells the outcome, and so does `flush`. Do not
   * change the entry until then.
   */
  async add(given: Entry): Promise<{ stored: Promise<Result> }> {
    const entry = this.prepare(given);
    const [key, size] = [String(this.keyOf(entry) ?? ''), sizeOf(entry)];
    this.client.unfinished.add();
    const stored = new Promise<Result>((resolve, reject) => {
      const deadline = performance.now() + this.client.failover.timeoutMs;
      this.#enqueue({ entry, key, size, number: this.#flushes.add(), deadline, batchMax: Infinity, resolve, reject });
    });
    stored.catch(() => {}); // flush reports it
    while (this.#usedBytes > this.#bufferBytes) await new Promise<void>((wake) => this.#waiters.push(wake));
    return { stored };
  }

  /** Waits for all messages so far. Rejects if one fails, or has failed and not been reported yet. */
  async flush(): Promise<void> {
    await this.#flushes.begin();
  }

  /** Accepts messages of a failed key again, or of all keys. Add its failed messages again first. */
  resume(key?: string): void {
    this.#failedKeys.resume(key);
  }

  protected abstract keyOf(entry: Entry): string | undefined;

  protected abstract call(entries: Entry[], options?: CallOptions): Promise<(Result | Error)[]>;

  /** Checks an entry, and returns what is sent. */
  protected prepare(entry: Entry): Entry {
    return entry;
  }

  /** Whether a failure stops its key. */
  protected promisesOrder(): boolean {
    return false;
  }

  #enqueue(one: Pending<Entry, Result>) {
    this.#usedBytes += one.size + ENTRY_OVERHEAD_BYTES;
    const refusal = this.#failedKeys.refusal(one.key);
    if (refusal) return this.#finish(one, refusal);
    const lane = one.key ? hash(one.key) % LANES : this.#anyLane();
    const queue = this.#lanes.get(lane);
    if (queue) queue.push(one);
    else void this.#drain(lane, [one]);
  }

  /** Fills one batch after the other, but uses an idle lane rather than wait for a call. */
  #anyLane(): number {
    const current = Math.floor(this.#filling++ / this.batchMax) % LANES;
    if (this.#lanes.size === LANES || this.#gathering === current) return current;
    let idle = current;
    while (this.#lanes.has(idle)) idle = (idle + 1) % LANES;
    this.#filling = idle * this.batchMax + 1;
    return idle;
  }

  async #drain(lane: number, queue: Pending<Entry, Result>[]) {
    this.#lanes.set(lane, queue);
    this.#gathering = lane;
    await setImmediate();
    this.#gathering = undefined;
    for (let throttles = 0; queue.length;) {
      await this.#send(this.#nextBatch(queue), queue);
      if (queue[0]?.deadline <= performance.now()) this.#dropHopeless(queue);
      this.#flushes.endFinished();
      this.#waiters.splice(0).forEach((wake) => wake());
      throttles = queue[0]?.throttled ? throttles + 1 : 0;
      if (throttles) await sleep(pauseMs(throttles));
    }
    this.#lanes.delete(lane);
  }

  #nextBatch(queue: Pending<Entry, Result>[]) {
    const [first] = queue;
    const countMax = Math.min(this.batchMax, first.batchMax, queue.length);
    let count = 1;
    for (let size = first.size; count < countMax; count++) {
      size += queue[count].size;
      if (size > BATCH_BYTES_MAX || queue[count].deadline - first.deadline > DEADLINE_SPREAD_MS) break;
    }
    return queue.splice(0, count);
  }

  /** Puts back what is certainly not stored and must be sent again. */
  async #send(batch: Pending<Entry, Result>[], queue: Pending<Entry, Result>[]) {
    const leftMs = batch[batch.length - 1].deadline - performance.now();
    const timeoutMs = Math.max(leftMs, Math.min(DEADLINE_SPREAD_MS, this.client.failover.timeoutMs));
    let outcomes: (Result | Error)[];
    try {
      outcomes = await this.call(
        batch.map(({ entry }) => entry),
        { timeoutMs },
      );
    } catch (error) {
      // An invalid batch is sent again in halves, until the message at fault is alone.
      const split = batch.length > 1 && isInvalidRequest(error);
      if (split) queue.unshift(...batch.map((one) => ({ ...one, batchMax: Math.floor(batch.length / 2) })));
      else batch.forEach((one) => this.#finish(one, error instanceof Error ? error : new Error(String(error))));
      if (!split) this.#dropHopeless(queue);
      return;
    }
    const throttled = [];
    for (const [index, one] of batch.entries()) {
      const outcome = index in outcomes ? outcomes[index] : new Error('the response does not mention the message');
      if (isTemporary(outcome)) throttled.push({ ...one, throttled: outcome });
      else this.#finish(one, outcome);
    }
    queue.unshift(...throttled);
    if (outcomes.some((outcome) => outcome instanceof Error)) this.#dropHopeless(queue);
  }

  /** A failed key loses its waiting messages at once, before anyone can resume it. */
  #dropHopeless(queue: Pending<Entry, Result>[]) {
    const [now, { timeoutMs }] = [performance.now(), this.client.failover];
    const late = new SluiceError('DEADLINE_EXCEEDED', `the message was not sent within ${timeoutMs} ms`);
    for (const one of queue.splice(0)) {
      const failure = this.#failedKeys.refusal(one.key) ?? (one.deadline <= now ? (one.throttled ?? late) : undefined);
      if (failure) this.#finish(one, failure);
      else queue.push(one);
    }
  }

  #finish(one: Pending<Entry, Result>, outcome: Result | Error) {
    this.#usedBytes -= one.size + ENTRY_OVERHEAD_BYTES;
    if (!(outcome instanceof Error)) {
      this.client.unfinished.finish();
      one.resolve(outcome);
      return this.#flushes.finish(one.number);
    }
    // After a temporary error the message may be stored, which a refusal would deny.
    const failure = isTemporary(outcome) ? outcome : (this.#failedKeys.refusal(one.key) ?? outcome);
    if (this.promisesOrder()) this.#failedKeys.add(one.key, failure);
    this.client.unfinished.finish(failure);
    one.reject(failure);
    this.#flushes.finish(one.number, failure);
  }
}

const hash = (key: string) => Buffer.from(key).reduce((sum, byte) => (sum * 31 + byte) % 65_521, 0);

/** About the bytes of a message's content. */
function sizeOf(value: unknown): number {
  if (typeof value === 'string' || value instanceof Uint8Array) return Buffer.byteLength(value);
  return Object.entries(value ?? {}).reduce((sum, [name, part]) => sum + name.length + sizeOf(part), 0);
}
