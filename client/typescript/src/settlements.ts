import type { Delivery } from './backlog';
import type { ConsumeRequestInit } from './generated/api';
import { BYTES_MAX } from './outputs';

const RECEIPTS_MAX = 100;
/** In the order of sending: the followers of a failed message return before it can be delivered again. */
const KINDS = ['unseen', 'release', 'extend', 'acknowledge', 'send'] as const;

export interface Step {
  kind: (typeof KINDS)[number];
  seconds?: number;
  reason?: string;
  reject?: boolean;
  defaultDelay?: boolean;
}

export interface Sent {
  step: Step;
  deliveries: Delivery[];
  at: number;
}

/** The requests of a worker that wait to be sent or answered. They outlast its streams. */
export class Settlements {
  readonly unanswered = new Map<number, Sent>();
  private readonly unsent = new Map<string, Omit<Sent, 'at'>>();
  private lastTag = 0;

  add(step: Step, delivery: Delivery): void {
    const key = `${step.kind} ${step.seconds} ${step.reject} ${step.reason}`;
    const same = this.unsent.get(key);
    if (same) same.deliveries.push(delivery);
    else this.unsent.set(key, { step, deliveries: [delivery] });
  }

  /** Deletes gather while an earlier one of their kind is in flight. */
  *takeRequests(): Generator<ConsumeRequestInit> {
    const steps = [...this.unsent].sort(([, a], [, b]) => KINDS.indexOf(a.step.kind) - KINDS.indexOf(b.step.kind));
    for (const [key, { step, deliveries }] of steps) {
      const deletes = step.kind === 'acknowledge' || step.kind === 'send';
      if (deletes && deliveries.length < RECEIPTS_MAX && this.isInFlight(step.kind)) continue;
      this.unsent.delete(key);
      // A late extension would undo a release, or extend the lease of another consumer.
      const due = deliveries.filter(({ stage, lost }) => step.kind !== 'extend' || (stage !== 'settling' && !lost));
      while (due.length)
        yield this.request(step, due.splice(0, step.kind === 'send' ? fittingOutputs(due) : RECEIPTS_MAX));
    }
  }

  /** A node answers an empty request at once. */
  ping(): ConsumeRequestInit {
    return this.request({ kind: 'extend', seconds: 1 }, []);
  }

  /** Repeating a request is harmless, because it names a lease. */
  streamEnded(): void {
    for (const { step, deliveries } of this.unanswered.values()) deliveries.forEach((one) => this.add(step, one));
    this.unanswered.clear();
    for (const [key, { step }] of this.unsent) if (step.kind === 'extend') this.unsent.delete(key);
  }

  private isInFlight(kind: Step['kind']) {
    return [...this.unanswered.values()].some(({ step }) => step.kind === kind);
  }

  private request(step: Step, deliveries: Delivery[]): ConsumeRequestInit {
    const common = { tag: ++this.lastTag, receiptHandles: deliveries.map(({ receipt }) => receipt) };
    this.unanswered.set(common.tag, { step, deliveries, at: performance.now() });
    if (step.kind === 'acknowledge') return { acknowledge: common };
    if (step.kind === 'extend') return { extend: { ...common, visibilityTimeout: step.seconds } };
    if (step.kind === 'send') {
      const entries = deliveries.map(({ receipt, outputs }) => ({ receiptHandle: receipt, outputs: outputs.all }));
      return { deleteAndSend: { tag: common.tag, entries } };
    }
    const { kind, seconds, ...why } = step;
    return { release: { ...common, ...why, visibilityTimeout: seconds, unseen: kind === 'unseen' } };
  }
}

/** How many messages a request takes: up to 100 outputs of 1 MiB. One always fits. */
function fittingOutputs(deliveries: Delivery[]): number {
  let [count, bytes] = [0, 0];
  const beyond = deliveries.findIndex(({ outputs }) => {
    count += outputs.all.length;
    bytes += outputs.encodedBytes;
    return count > RECEIPTS_MAX || bytes > BYTES_MAX;
  });
  return beyond < 0 ? deliveries.length : Math.max(1, beyond);
}
