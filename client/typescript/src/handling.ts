import { Backlog, Delivery } from './backlog';
import { reasonOf, SluiceError, warn } from './errors';
import type { BatchResultErrorEntry, ConsumeOutcome, Message } from './generated/api';
import { type Sent, Settlements, type Step } from './settlements';

const CREDIT_MAX = 10_000;
const HELD_PER_HANDLER_FOR_IDLE_ONES = 10;
const WAITING_MS_MAX = 2_000;
/** For each tick; what is left counts the successes of about the last half second. */
const SUCCESS_DECAY = 0.8;
/** So many handlers that ignore their timeout leave their place to others. */
const ABANDONED_MAX = 100;
const FAILED_REQUESTS_MAX = 5;
const FIRST_SEND_PAUSE_MS = 100;
const SEND_PAUSE_MS_MAX = 2_000;
export const REASON_CHARACTERS_MAX = 256;
/** A node hides a message for at most 12 hours from its receive. */
const RETRY_SECONDS_MAX = 11 * 3_600;

export interface Limits {
  concurrency: number;
  batch: number;
  leaseSeconds: number;
  retrySeconds: number;
  retrySecondsMax: number;
  /** Whether a queue's RetryPolicy replaces the retry delay. */
  defaultDelay: boolean;
  timeoutMs: number;
  drainMs: number;
}

/** The rules of a worker, from the arrival of a message until it is settled. */
export class Handling {
  readonly settlements = new Settlements();
  readonly held = new Set<Delivery>();
  running = 0;
  private readonly backlog = new Backlog();
  private waiting = 0;
  private abandoned = 0;
  private successes = 0;
  private warnedOfDenial = false;
  private warnedOfWaitingOutputs = false;
  private stoppedAt?: number;

  constructor(
    private readonly limits: Limits,
    private readonly startHandler: (delivery: Delivery) => void,
  ) {}

  get stopped(): boolean {
    return this.stoppedAt !== undefined;
  }

  /**
   * Credit to grant: a message for each handler, and as many as they finish in half a second. So slow handlers leave
   * messages to other workers, and a message that ends the process takes few with it. An idle handler gets credit even
   * so, if what waits is all behind running messages of the same message groups.
   */
  wanted(openCredit: number): number {
    const { concurrency, batch } = this.limits;
    const window = Math.floor(Math.min(concurrency + this.successes, concurrency * batch, CREDIT_MAX));
    const unfinished = this.waiting + this.busy();
    const room = Math.floor(Math.min(concurrency * Math.max(batch, HELD_PER_HANDLER_FOR_IDLE_ONES), CREDIT_MAX));
    const idle = Math.min(concurrency - this.busy() - this.backlog.readyCount, room - unfinished);
    const wanted = Math.min(Math.max(window - unfinished, idle), 2 * room - this.held.size) - openCredit;
    const isWorthwhile = wanted >= Math.floor(window / 4) || idle > openCredit;
    return isWorthwhile && !this.stopped ? Math.max(0, wanted) : 0;
  }

  receive(message: Message, now: number): void {
    const delivery = new Delivery(message, now, now + this.limits.leaseSeconds * 1_000);
    this.held.add(delivery);
    if (this.stopped || this.backlog.mayOvertake(delivery)) {
      this.settle(delivery, { kind: 'unseen' });
    } else {
      this.waiting++;
      this.backlog.add(delivery);
    }
  }

  /** Starts one handler if it can. */
  dispatch(now: number): boolean {
    const delivery = this.busy() < this.limits.concurrency ? this.backlog.take() : undefined;
    if (!delivery) return false;
    [delivery.stage, delivery.since] = ['running', now];
    this.waiting--;
    this.running++;
    this.startHandler(delivery);
    return true;
  }

  /** A handler has ended. One that returns after it was aborted may have left its work unfinished. */
  finish(delivery: Delivery, failure = delivery.abortReason, seen = true, rejected = false): void {
    if (delivery.stage !== 'running') return void this.abandoned--;
    this.running--;
    if (failure !== undefined) {
      this.giveBack(delivery);
      const release = this.release(delivery, failure, rejected && !delivery.abortReason);
      this.settle(delivery, seen ? release : { kind: 'unseen' });
    } else if (delivery.outputs.all.length) {
      delivery.stage = 'sending';
      return this.settlements.add({ kind: 'send' }, delivery);
    } else {
      this.successes++;
      this.settle(delivery, { kind: 'acknowledge' });
    }
    this.backlog.finish(delivery);
  }

  answered({ step, deliveries, at }: Sent, outcome: ConsumeOutcome, now: number): void {
    const failures = new Map(outcome.failed.map((failure) => [failure.id, failure]));
    if (step.kind === 'send') {
      return deliveries.forEach((delivery) => this.outputsAnswered(delivery, failures.get(delivery.receipt), now));
    }
    const denial = outcome.failed.find((failure) => failure.code.startsWith('AccessDenied'));
    if (denial && !this.warnedOfDenial) {
      this.warnedOfDenial = true;
      warn('cannot extend leases or delay retries', denial.message);
    }
    for (const delivery of deliveries) {
      const failure = failures.get(delivery.receipt);
      if (step.kind === 'extend') {
        // Without the permission to extend it, a lease simply runs out.
        delivery.extending = Boolean(failure?.code.startsWith('AccessDenied'));
        if (!failure) delivery.leaseEnd = at + this.limits.leaseSeconds * 1_000;
        else if (failure.senderFault && !delivery.extending) this.lose(delivery);
      } else if (failure && !failure.senderFault && delivery.failedRequests++ < FAILED_REQUESTS_MAX) {
        this.settlements.add(step, delivery);
      } else {
        if (failure && step.kind === 'acknowledge') warn('cannot delete a message', failure.message);
        this.forget(delivery);
      }
    }
  }

  tick(now: number): void {
    this.successes *= SUCCESS_DECAY;
    for (const delivery of this.held) {
      if (delivery.stage === 'running') this.watchHandler(delivery, now);
      else if (now - delivery.since > WAITING_MS_MAX) this.giveBackIfWaiting(delivery);
      if (now >= delivery.sendAgainAt) {
        delivery.sendAgainAt = Infinity;
        this.settlements.add({ kind: 'send' }, delivery);
      }
      if (delivery.stage === 'settling' || delivery.lost) continue;
      if (now >= delivery.leaseEnd) this.lose(delivery);
      else if (!delivery.extending && delivery.leaseEnd - now < (this.limits.leaseSeconds * 2_000) / 3)
        this.extend(delivery);
    }
  }

  /** Waiting messages are given up. The others keep their leases, and their extensions are due again. */
  streamEnded(): void {
    this.settlements.streamEnded();
    for (const delivery of this.held) {
      delivery.extending = false;
      this.giveBackIfWaiting(delivery);
    }
  }

  stop(now: number): void {
    if (this.stopped) return;
    this.stoppedAt = now;
    this.held.forEach((delivery) => this.giveBackIfWaiting(delivery));
  }

  private outputsAnswered(delivery: Delivery, failure: BatchResultErrorEntry | undefined, now: number) {
    if (failure && !failure.senderFault) {
      if (!this.warnedOfWaitingOutputs) warn('outputs wait, and are sent again', failure.message);
      this.warnedOfWaitingOutputs = true;
      delivery.sendAgainAt = now + Math.min(FIRST_SEND_PAUSE_MS * 2 ** delivery.failedSends++, SEND_PAUSE_MS_MAX);
      return;
    }
    delivery.stage = 'settling';
    if (!failure) {
      this.warnedOfWaitingOutputs = false;
      this.successes++;
      this.forget(delivery);
    } else if (failure.code.endsWith('MessageNotInflight')) {
      // Another consumer has or had the message, or an earlier request whose answer was lost has deleted it.
      this.giveBack(delivery);
      this.forget(delivery);
    } else {
      warn(`message ${delivery.message.messageId} failed`, failure.message);
      this.giveBack(delivery);
      this.settle(delivery, this.release(delivery, reasonOf(failure.message, REASON_CHARACTERS_MAX), false));
    }
    this.backlog.finish(delivery);
  }

  private release(delivery: Delivery, reason: string, reject: boolean): Step {
    const { retrySeconds, retrySecondsMax, defaultDelay } = this.limits;
    const doubled = retrySeconds * 2 ** Math.max(0, Math.min(16, delivery.receives - 1));
    const seconds = Math.min(Math.max(0, retrySeconds, Math.min(doubled, retrySecondsMax)), RETRY_SECONDS_MAX);
    return { kind: 'release', seconds, reason, reject, defaultDelay };
  }

  private busy() {
    return this.running + Math.max(0, this.abandoned - ABANDONED_MAX);
  }

  private watchHandler(delivery: Delivery, now: number) {
    const { timeoutMs, drainMs } = this.limits;
    if (now - delivery.since > timeoutMs) {
      const reason = `the handler did not finish within ${timeoutMs} ms`;
      warn(`message ${delivery.message.messageId} failed`, reason);
      this.abandoned++;
      this.finish(delivery, reason);
      delivery.controller.abort(new SluiceError('HandlerTimeout', reason));
    } else if (now - (this.stoppedAt ?? Infinity) >= drainMs && !delivery.controller.signal.aborted) {
      delivery.controller.abort(new SluiceError('Stopped', 'the worker stops'));
    }
  }

  private extend(delivery: Delivery) {
    delivery.extending = true;
    this.settlements.add({ kind: 'extend', seconds: this.limits.leaseSeconds }, delivery);
  }

  private lose(delivery: Delivery) {
    if (delivery.stage === 'settling') return;
    delivery.lost = true;
    // The answer to its outputs decides. They may be what ended the lease, and need none to be sent once.
    if (delivery.stage === 'sending') return;
    this.giveBack(delivery);
    delivery.controller.abort(new SluiceError('LeaseLost', 'another consumer may get the message'));
  }

  private giveBackIfWaiting(delivery: Delivery) {
    if (delivery.stage === 'waiting') this.giveBack(delivery);
  }

  private giveBack(delivery: Delivery) {
    for (const removed of this.backlog.removeWaiting(delivery)) {
      this.waiting--;
      this.settle(removed, { kind: 'unseen' });
    }
  }

  private settle(delivery: Delivery, step: Step) {
    delivery.stage = 'settling';
    if (step.kind !== 'acknowledge') {
      if (delivery.lost) return this.forget(delivery); // a release would take the message from its new consumer
      this.backlog.returns(delivery);
    }
    this.settlements.add(step, delivery);
  }

  private forget(delivery: Delivery) {
    this.held.delete(delivery);
    this.backlog.settled(delivery);
  }
}
