import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import type { Client } from './client';
import { isTemporary } from './errors';
import { pauseMs } from './failover';

const LANES = 8;
const BATCH_BYTES_MAX = 250_000;
const ENTRY_OVERHEAD_BYTES = 500;

interface Waiting<Entry, Result> {
  entry: Entry;
  size: number;
  resolve(result: Result): void;
  reject(error: Error): void;
}

/** Sends what has gathered while the last call was under way. Each key has one call at a time. */
export abstract class Producer<Entry, Result> {
  protected readonly batchMax: number = 10;
  private readonly lanes = new Map<number, Waiting<Entry, Result>[]>();
  private readonly waiters: (() => void)[] = [];
  private usedBytes = 0;
  private count = 0;
  private failure?: Error;

  constructor(
    protected readonly client: Client,
    protected readonly name: string,
    private readonly bufferBytes = 8 << 20,
  ) {}

  /**
   * Resolves once the buffer has room for more, so await it. `stored` tells the outcome, and so does `flush`. Do not
   * change the entry until then.
   */
  async add(entry: Entry): Promise<{ stored: Promise<Result> }> {
    const key = this.keyOf(entry);
    const lane = (key ? hash(key) : Math.floor(this.count++ / this.batchMax)) % LANES;
    const queue = this.lanes.get(lane) ?? [];
    const size = sizeOf(entry);
    const stored = new Promise<Result>((resolve, reject) => queue.push({ entry, size, resolve, reject }));
    stored.catch((error: Error) => (this.failure ??= error));
    this.usedBytes += size + ENTRY_OVERHEAD_BYTES;
    if (!this.lanes.has(lane)) void this.drain(lane, queue);
    await this.usedAtMost(this.bufferBytes);
    return { stored };
  }

  /** Waits until nothing is buffered, and rejects with the first failure since the last flush. */
  async flush(): Promise<void> {
    await this.usedAtMost(0);
    const failure = this.failure;
    this.failure = undefined;
    if (failure) throw failure;
  }

  protected abstract keyOf(entry: Entry): string | undefined;

  protected abstract call(entries: Entry[]): Promise<(Result | Error)[]>;

  private async usedAtMost(bytes: number) {
    while (this.usedBytes > bytes) await new Promise<void>((wake) => this.waiters.push(wake));
  }

  private async drain(lane: number, queue: Waiting<Entry, Result>[]) {
    this.lanes.set(lane, queue);
    await setImmediate();
    while (queue.length) {
      let [count, size] = [1, queue[0].size];
      while (count < Math.min(this.batchMax, queue.length) && size + queue[count].size <= BATCH_BYTES_MAX) {
        size += queue[count++].size;
      }
      await this.send(queue.splice(0, count));
      this.usedBytes -= size + count * ENTRY_OVERHEAD_BYTES;
      this.waiters.splice(0).forEach((wake) => wake());
    }
    this.lanes.delete(lane);
  }

  /** Repeats the entries that were throttled, and so are not stored. */
  private async send(batch: Waiting<Entry, Result>[]) {
    const end = performance.now() + this.client.failover.timeoutMs;
    try {
      for (let attempt = 0; batch.length; attempt++) {
        if (attempt) await sleep(pauseMs(attempt));
        const outcomes = await this.call(batch.map((one) => one.entry));
        const throttled = [];
        for (const [index, outcome] of outcomes.entries()) {
          if (!(outcome instanceof Error)) batch[index].resolve(outcome);
          else if (isTemporary(outcome) && performance.now() < end) throttled.push(batch[index]);
          else batch[index].reject(outcome);
        }
        batch = throttled;
      }
    } catch (error) {
      batch.forEach((one) => one.reject(error as Error));
    }
  }
}

const hash = (key: string) => Buffer.from(key).reduce((sum, byte) => (sum * 31 + byte) % 65_521, 0);

function sizeOf(value: unknown): number {
  if (typeof value === 'string' || value instanceof Uint8Array) return Buffer.byteLength(value);
  return Object.entries(value ?? {}).reduce((sum, [name, part]) => sum + name.length + sizeOf(part), 0);
}
