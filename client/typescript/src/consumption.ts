import { api as services } from './contracts';
import { SluiceError, warn } from './errors';
import { type Failover, pauseMs } from './failover';
import type * as api from './generated/api';
import type { Handling } from './handling';
import { Patience, Stream, TICK_MS } from './stream';

const PING_TICKS = 20;
/** After the last handler: enough to leave a silent node. */
const SETTLING_MS_MAX = 8_000;
const CLOSING_MS_MAX = 2_000;
/** Handlers that compute must not keep the event loop from acknowledgements and extensions for longer. */
const TURN_MS_MAX = 10;
/** How a node of 0.4.0 ends a stream that has outputs. */
const UNKNOWN_STEP = 'A step of the stream has no content.';
const TOO_OLD = 'the node is too old for outputs; upgrade the cluster';

/** The loop of a worker, which keeps a `Consume` stream open. */
export class Consumption {
  private stream?: Stream<api.ConsumeRequestInit, api.ConsumeResponse>;
  private readonly patience = new Patience();
  private started = false;
  private refused = false;
  private credit = 0;
  private failures = 0;
  private quietTicks = 0;
  private connectAt = 0;
  private failure?: unknown;
  private woken = false;
  private endWait = () => {};

  constructor(
    private readonly failover: Failover,
    private readonly start: api.ConsumeStartInit,
    private readonly handling: Handling,
    private readonly signal?: AbortSignal,
  ) {}

  async run(): Promise<void> {
    const ticks = setInterval(() => this.tick(), TICK_MS);
    try {
      for (let handlersRanAt = performance.now(); ; await this.nextTurn()) {
        const now = performance.now();
        if (this.isStopping()) this.handling.stop(now);
        if (this.handling.running || !this.handling.stopped) handlersRanAt = now;
        else if (!this.handling.held.size || this.refused || now - handlersRanAt > SETTLING_MS_MAX) break;
        if (!this.stream && !this.refused && now >= this.connectAt) this.connect();
        this.send();
        while (!this.isStopping() && this.handling.dispatch(performance.now())) {
          if (performance.now() - now <= TURN_MS_MAX) continue;
          this.wake();
          break;
        }
      }
      await this.close();
    } finally {
      clearInterval(ticks);
      this.stream?.cancel();
    }
    if (this.failure) throw this.failure;
  }

  /** Stops, and ends with this error. */
  fail(error: unknown): void {
    this.failure ??= error;
  }

  wake(): void {
    if (this.woken) return;
    this.woken = true;
    setImmediate(() => {
      this.woken = false;
      this.endWait();
    });
  }

  private nextTurn() {
    return new Promise<void>((resolve) => (this.endWait = resolve));
  }

  private isStopping() {
    return Boolean(this.signal?.aborted || this.failure);
  }

  private connect() {
    this.quietTicks = 0;
    this.credit = this.handling.wanted(0);
    try {
      this.stream = new Stream(
        this.failover,
        (connection) => this.failover.stub(services.QueueService, () => connection).consume(),
        (response) => this.take(response),
      );
      this.stream.call.write({ start: { ...this.start, credit: this.credit } });
    } catch (error) {
      this.refused = true;
      this.fail(error);
    }
  }

  private send() {
    if (!this.stream || !this.started) return;
    const wasIdle = !this.handling.settlements.unanswered.size;
    for (const request of this.handling.settlements.takeRequests()) {
      this.stream.call.write(request);
      if (wasIdle) this.quietTicks = 0;
    }
    const messages = this.handling.wanted(this.credit);
    this.credit += messages;
    if (messages) this.stream.call.write({ credit: { messages } });
  }

  /** Counts ticks and not time, so that a blocked event loop is not blamed on the node. */
  private tick() {
    this.wake();
    this.handling.tick(performance.now());
    this.quietTicks++;
    if (!this.stream || this.stream.call.writableEnded) return;
    if (this.started && !this.handling.settlements.unanswered.size) {
      if (this.quietTicks < PING_TICKS) return;
      this.quietTicks = 0;
      this.stream.call.write(this.handling.settlements.ping());
    } else if (this.quietTicks * TICK_MS > this.patience.ms) {
      this.patience.ranOut();
      this.streamEnded(this.stream.abandon());
    }
  }

  private take(response: api.ConsumeResponse | SluiceError) {
    this.wake();
    this.quietTicks = 0;
    if (response instanceof SluiceError) return this.streamEnded(response);
    const { started, messages, outcome } = response;
    if (started) {
      this.started = true;
    } else if (messages) {
      this.failures = 0;
      this.credit -= messages.messages.length;
      for (const message of messages.messages) this.handling.receive(message, performance.now());
    } else if (outcome) {
      const sent = this.handling.settlements.unanswered.get(outcome.tag);
      this.handling.settlements.unanswered.delete(outcome.tag);
      this.failures = 0;
      if (sent) this.handling.answered(sent, outcome, performance.now());
    }
  }

  private streamEnded(error: SluiceError) {
    this.stream?.cancel();
    [this.stream, this.started] = [undefined, false];
    this.handling.streamEnded();
    this.connectAt = performance.now() + pauseMs(this.failures++);
    if (!error.temporary) {
      this.refused = true;
      this.fail(error.message.endsWith(UNKNOWN_STEP) ? new SluiceError('UnsupportedOperation', TOO_OLD) : error);
    } else if (this.failures === 1 && !this.isStopping()) {
      warn(`consuming ${this.start.queueUrl} again`, error);
    }
  }

  /** Lets the node return the messages that are in transit, before the process can end. */
  private async close() {
    if (this.handling.held.size) return;
    for (const until = performance.now() + CLOSING_MS_MAX; this.stream && performance.now() < until;) {
      if (this.started && !this.stream.call.writableEnded) {
        this.stream.call.write({ finish: {} });
        this.stream.call.end();
      }
      await this.nextTurn();
    }
  }
}
