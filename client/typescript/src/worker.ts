import type { Client } from './client';
import { isTemporary, warn } from './errors';
import type { Message } from './generated/api';
import { numbered } from './producers';

const POLL_SECONDS = 2;

export interface WorkOptions {
  /** Lets running functions end, gives the other messages back, and resolves. */
  signal?: AbortSignal;
  /** Functions that run at once; 1 by default. */
  concurrency?: number;
  /** Messages that each takes at a time; 10 by default. */
  batch?: number;
  /** 30 by default. */
  leaseSeconds?: number;
  /** Until a failed message comes again; 5 by default. */
  retrySeconds?: number;
}

/**
 * Hands the messages of a queue to a function, and keeps them leased while it runs. A message is deleted if the
 * function returns. If it throws, the message comes again, and the error shows in its trace and dead letter. Waits for
 * a cluster that is down, and rejects with what no retry can mend.
 */
export async function work(
  client: Client,
  queueUrl: string,
  handle: (message: Message) => unknown,
  { signal, concurrency = 1, batch = 10, leaseSeconds = 30, retrySeconds = 5 }: WorkOptions = {},
): Promise<void> {
  if (!(Math.min(concurrency, batch, leaseSeconds) >= 1)) {
    throw new RangeError('concurrency, batch and leaseSeconds must be at least 1');
  }
  const failures: unknown[] = [];
  const stopped = () => signal?.aborted || failures.length > 0;
  const request = {
    queueUrl,
    maxNumberOfMessages: batch,
    visibilityTimeout: leaseSeconds,
    waitTimeSeconds: POLL_SECONDS,
    messageSystemAttributeNames: ['All'],
    messageAttributeNames: ['All'],
  };

  async function poll() {
    while (!stopped()) {
      try {
        await handleAll((await client.queues.receiveMessage(request)).messages);
      } catch (error) {
        if (isTemporary(error)) warn('cannot receive, will retry', error);
        else failures.push(error);
      }
    }
  }

  async function handleAll(messages: Message[]) {
    const leases = new Leases(client, queueUrl, messages, leaseSeconds);
    const failedGroups = new Set<string>();
    for (const message of messages) {
      const group = message.attributes.SequenceNumber ? message.attributes.MessageGroupId : message.messageId;
      if (stopped() || failedGroups.has(group) || !leases.held.has(message.receiptHandle)) {
        failedGroups.add(group);
        continue;
      }
      try {
        await handle(message);
        leases.done.push(message.receiptHandle);
      } catch (error) {
        warn(`message ${message.messageId} failed`, error);
        leases.failures.set(message.receiptHandle, [...String(error)].slice(0, 256).join(''));
        failedGroups.add(group);
      }
    }
    await leases.settle(retrySeconds);
  }

  await Promise.all(Array.from({ length: concurrency }, poll));
  if (failures.length) throw failures[0];
}

/** The leases of one batch. A message that cannot be settled comes again when its lease ends. */
class Leases {
  readonly held: Set<string>;
  readonly done: string[] = [];
  readonly failures = new Map<string, string>();
  private readonly timer: NodeJS.Timeout;
  private renewal?: Promise<void>;

  constructor(
    private readonly client: Client,
    private readonly queueUrl: string,
    messages: Message[],
    seconds: number,
  ) {
    this.held = new Set(messages.map((message) => message.receiptHandle));
    this.timer = setInterval(() => (this.renewal ??= this.renew(seconds)), (seconds * 1_000) / 3);
  }

  async settle(visibilityTimeout: number) {
    clearInterval(this.timer);
    await this.renewal;
    await this.deleteDone();
    for (const [receiptHandle, reason] of this.failures) {
      this.held.delete(receiptHandle);
      await this.client.queues
        .changeMessageVisibility({ queueUrl: this.queueUrl, receiptHandle, visibilityTimeout, reason })
        .catch((error) => warn('cannot report a failure', error));
    }
    await this.hide(0);
  }

  private async renew(seconds: number) {
    await this.deleteDone();
    await this.hide(seconds);
    this.renewal = undefined;
  }

  private async deleteDone() {
    this.done.forEach((receipt) => this.held.delete(receipt));
    const entries = numbered(this.done.splice(0).map((receiptHandle) => ({ receiptHandle })));
    if (!entries.length) return;
    await this.client.queues.deleteMessageBatch({ queueUrl: this.queueUrl, entries }).then(
      ({ failed }) => failed.forEach((one) => warn('cannot delete a message', one.message)),
      (error) => warn('cannot delete messages', error),
    );
  }

  private async hide(visibilityTimeout: number) {
    const entries = numbered([...this.held].map((receiptHandle) => ({ receiptHandle, visibilityTimeout })));
    if (!entries.length) return;
    await this.client.queues.changeMessageVisibilityBatch({ queueUrl: this.queueUrl, entries }).then(
      ({ failed }) => failed.forEach((lost) => this.held.delete(entries[Number(lost.id)].receiptHandle)),
      (error) => warn('cannot change leases', error),
    );
  }
}
