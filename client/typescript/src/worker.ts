import { types } from 'node:util';
import type { Delivery } from './backlog';
import type { Client } from './client';
import { Consumption } from './consumption';
import { reasonOf, warn } from './errors';
import type { Message } from './generated/api';
import { Handling, type Limits } from './handling';
import { traceRunner } from './tracing';

const REASON_CHARACTERS_MAX = 256;
const WRONG_HANDLER = 'a handler is a function that does not yield';

export interface WorkOptions {
  /** Lets running functions end, gives the other messages back, and resolves. */
  signal?: AbortSignal;
  /** Functions that run at once; 1 by default. */
  concurrency?: number;
  /** The most messages that are held for each, fewer while they are slow; 10 by default. */
  batch?: number;
  /** 30 by default. */
  leaseSeconds?: number;
  /** Until a failed message comes again; 5 by default. */
  retrySeconds?: number;
  /** Lets that delay double with each attempt, up to this. */
  retrySecondsMax?: number;
  /** After this a function is aborted and its message has failed; no limit by default. */
  timeoutMs?: number;
  /** From a stop until running functions are aborted; 10 s by default. */
  drainMs?: number;
  /** Shown in traces and dead letters. */
  name?: string;
}

export interface HandlerContext {
  /**
   * Its reason is a `SluiceError` with the code `HandlerTimeout`, `LeaseLost` or `Stopped`. Once it is aborted, the
   * message comes again even if the function returns.
   */
  readonly signal: AbortSignal;
}

/**
 * Hands the messages of a queue to a function, and keeps them leased while it runs. A message is deleted if the
 * function returns. If it throws, the message comes again, and the error shows in its trace and dead letter. Waits for
 * a cluster that is down, and rejects with what no retry can mend.
 */
export async function work(
  client: Client,
  queueUrl: string,
  handle: (message: Message, context: HandlerContext) => unknown,
  options: WorkOptions = {},
): Promise<void> {
  if (typeof handle !== 'function' || types.isGeneratorFunction(handle)) throw new TypeError(WRONG_HANDLER);
  const limits = limitsOf(options);
  const inTrace = traceRunner();
  const handling = new Handling(limits, (delivery) => void run(delivery));
  const start = {
    queueUrl,
    visibilityTimeout: limits.leaseSeconds,
    keepLeases: true,
    messageSystemAttributeNames: ['All'],
    messageAttributeNames: ['All'],
    consumerName: options.name ?? `node-${process.pid}`,
  };
  const consumption = new Consumption(client.failover, start, handling, options.signal);

  async function run(delivery: Delivery) {
    const context = {
      get signal() {
        return delivery.controller.signal;
      },
    };
    try {
      const result = await inTrace(delivery.message, () => handle(delivery.message, context));
      const notRun = types.isGeneratorObject(result);
      if (notRun) consumption.fail(new TypeError(WRONG_HANDLER));
      handling.finish(delivery, notRun ? WRONG_HANDLER : undefined, !notRun);
    } catch (error) {
      const reason = reasonOf(error, REASON_CHARACTERS_MAX);
      if (delivery.stage === 'running') warn(`message ${delivery.message.messageId} failed`, reason);
      handling.finish(delivery, reason);
    }
    consumption.wake();
  }

  await consumption.run();
}

function limitsOf(options: WorkOptions): Limits {
  const { concurrency = 1, batch = 10, leaseSeconds = 30, retrySeconds = 5, retrySecondsMax = 0 } = options;
  const { timeoutMs = Infinity, drainMs = 10_000 } = options;
  if (!(Math.min(concurrency, batch, leaseSeconds) >= 1)) {
    throw new RangeError('concurrency, batch and leaseSeconds must be at least 1');
  }
  if (Number.isNaN(Math.min(retrySeconds, retrySecondsMax, drainMs))) {
    throw new RangeError('retrySeconds, retrySecondsMax and drainMs must be numbers');
  }
  // A node counts whole seconds, so these would retry without any delay.
  if (String(retrySeconds).trim() === '' || (retrySeconds > 0 && retrySeconds < 1)) {
    throw new RangeError('retrySeconds must be 0, or 1 or more');
  }
  if (!(timeoutMs > 0)) throw new RangeError('timeoutMs must be positive');
  // Plain JavaScript may pass what an environment variable holds.
  const whole = { concurrency: Math.floor(concurrency), leaseSeconds: Math.floor(leaseSeconds) };
  return { ...whole, batch, retrySeconds, retrySecondsMax, timeoutMs, drainMs };
}
