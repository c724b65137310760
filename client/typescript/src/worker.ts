import { types } from 'node:util';
import type { Delivery } from './backlog';
import type { Client } from './client';
import { Consumption } from './consumption';
import { reasonOf, Reject, warn } from './errors';
import type { Message } from './generated/api';
import { Handling, type Limits, REASON_CHARACTERS_MAX } from './handling';
import type { QueueOutput, TopicOutput } from './outputs';
import { traceRunner } from './tracing';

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
  /** Until a failed message comes again; by default the queue's RetryPolicy, or else 5. */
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

/**
 * One receive of a message. Its outputs are sent if, and only if, this receive deletes the message. Adding one throws
 * beyond 10 outputs or 1 MiB, and after the function has ended. If the cluster refuses one, the function has failed.
 */
export interface HandlerContext {
  /**
   * Its reason is a `SluiceError` with the code `HandlerTimeout`, `LeaseLost` or `Stopped`. Once it is aborted, the
   * message comes again even if the function returns.
   */
  readonly signal: AbortSignal;
  /** Adds an output for a queue, given by its name or URL. */
  readonly send: (queueUrl: string, output: QueueOutput) => void;
  /** Adds an output for a topic, given by its name or ARN. */
  readonly publish: (topicArn: string, output: TopicOutput) => void;
}

/**
 * Hands the messages of a queue to a function, and keeps them leased while it runs. A message is deleted if the
 * function returns. If it throws, the message comes again, and the error shows in its trace and dead letter. After a
 * `Reject` it is a dead letter at once. Waits for a cluster that is down, and rejects with what no retry can mend.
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
    const context: HandlerContext = {
      get signal() {
        return delivery.controller.signal;
      },
      send: (queueUrl, output) => delivery.outputs.add('queueUrl', queueUrl, output),
      publish: (topicArn, output) => delivery.outputs.add('topicArn', topicArn, output),
    };
    try {
      const result = await inTrace(delivery.message, () => handle(delivery.message, context));
      const notRun = types.isGeneratorObject(result);
      if (notRun) consumption.fail(new TypeError(WRONG_HANDLER));
      handling.finish(delivery, notRun ? WRONG_HANDLER : undefined, !notRun);
    } catch (error) {
      const rejected = error instanceof Reject;
      const reason = reasonOf(rejected ? error.message || 'rejected' : error, REASON_CHARACTERS_MAX);
      if (delivery.stage === 'running') warn(`message ${delivery.message.messageId} failed`, reason);
      handling.finish(delivery, reason, true, rejected);
    }
    delivery.outputs.end();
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
  const defaultDelay = options.retrySeconds === undefined && options.retrySecondsMax === undefined;
  return { ...whole, batch, retrySeconds, retrySecondsMax, defaultDelay, timeoutMs, drainMs };
}
