import type { Message } from './generated/api';
import { Outputs } from './outputs';

/** One receive of a message. It copies what the worker needs, because a handler may change the message. */
export class Delivery {
  readonly receipt: string;
  /** Empty unless the queue is FIFO. */
  readonly group: string;
  readonly receives: number;
  readonly outputs = new Outputs();
  /** While it is being deleted with its outputs it is `sending`: it keeps its lease, and its message group waits. */
  stage: 'waiting' | 'running' | 'sending' | 'settling' = 'waiting';
  extending = false;
  lost = false;
  returning = false;
  failedRequests = 0;
  failedSends = 0;
  sendAgainAt = Infinity;
  private cancellation?: AbortController;

  constructor(
    readonly message: Message,
    public since: number,
    public leaseEnd: number,
  ) {
    message.firstMessageId ||= message.messageId;
    this.receipt = message.receiptHandle;
    this.group = message.attributes.SequenceNumber ? message.attributes.MessageGroupId : '';
    this.receives = Number(message.attributes.ApproximateReceiveCount ?? 1);
  }

  /** Why the handler was aborted, if it was. */
  get abortReason(): string | undefined {
    return this.cancellation?.signal.aborted ? String(this.cancellation.signal.reason) : undefined;
  }

  /** Made when it is first needed, because it costs more than all the rest. */
  get controller(): AbortController {
    return (this.cancellation ??= new AbortController());
  }
}

/** Offers any waiting message to any handler, but only the first of each message group. */
export class Backlog {
  private readonly ready = new Set<Delivery>();
  private readonly groups = new Map<string, Delivery[]>();
  private readonly returning = new Map<string, number>();

  get readyCount(): number {
    return this.ready.size;
  }

  add(delivery: Delivery): void {
    const line = this.groups.get(delivery.group);
    if (line) return void line.push(delivery);
    if (delivery.group) this.groups.set(delivery.group, [delivery]);
    this.ready.add(delivery);
  }

  take(): Delivery | undefined {
    const [first] = this.ready;
    this.ready.delete(first);
    return first;
  }

  /** Lets the next message of its message group follow one that was taken. */
  finish({ group }: Delivery): void {
    const line = this.groups.get(group);
    line?.shift();
    if (line?.length) this.ready.add(line[0]);
    else this.groups.delete(group);
  }

  /** Removes the message if it waits, and all that wait in its message group. */
  removeWaiting(delivery: Delivery): Delivery[] {
    const line = this.groups.get(delivery.group) ?? [delivery];
    if (!this.ready.delete(line[0])) return line.splice(1);
    this.groups.delete(delivery.group);
    return line;
  }

  returns(delivery: Delivery): void {
    delivery.returning = Boolean(delivery.group);
    if (delivery.returning) this.returning.set(delivery.group, (this.returning.get(delivery.group) ?? 0) + 1);
  }

  settled({ group, returning }: Delivery): void {
    if (!returning) return;
    const left = (this.returning.get(group) ?? 0) - 1;
    if (left > 0) this.returning.set(group, left);
    else this.returning.delete(group);
  }

  /** Whether it may have been in transit while an earlier message of its message group was returned. */
  mayOvertake({ group }: Delivery): boolean {
    return this.returning.has(group);
  }
}
