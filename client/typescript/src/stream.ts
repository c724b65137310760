import type { ClientDuplexStream, ServiceError } from '@grpc/grpc-js';
import { convert, SluiceError } from './errors';
import { type Connection, type Failover, type Node, SILENCE_MS } from './failover';

export const TICK_MS = 100;
const SILENCE_REMEMBERED_MS = 600_000;
const PATIENCE_MS_MAX = 160_000;

/**
 * How long a stream may be silent. A large response on a slow link looks like silence, so each silence doubles the
 * limit for a while. gRPC's keepalive still ends a connection that is really silent.
 */
export class Patience {
  private raisedMs = SILENCE_MS;
  private until = 0;

  get ms(): number {
    return performance.now() < this.until ? this.raisedMs : SILENCE_MS;
  }

  ranOut(): void {
    this.raisedMs = Math.min(PATIENCE_MS_MAX, 2 * this.ms);
    this.until = performance.now() + SILENCE_REMEMBERED_MS;
  }
}

/** One bidirectional call to one node. `deliver` gets each response, and last the reason for the end. */
export class Stream<Request, Response> {
  readonly call: ClientDuplexStream<Request, Response>;
  private readonly node: Node;
  private readonly connection: Connection;
  private cancelled = false;

  constructor(
    private readonly failover: Failover,
    open: (connection: Connection) => ClientDuplexStream<Request, Response>,
    deliver: (response: Response | SluiceError) => void,
  ) {
    this.node = failover.pick();
    this.connection = this.node.connection;
    this.call = open(this.connection);
    let failed = false;
    this.call.once('data', () => failover.report(this.node, this.connection));
    this.call.on('data', (response: Response) => this.cancelled || failed || deliver(response));
    this.call.on('error', async (cause: ServiceError) => {
      if (this.cancelled || failed) return;
      failed = true;
      const error = cause.metadata ? convert(cause) : new SluiceError('INTERNAL', cause.message, { cause });
      failover.report(this.node, this.connection, error.code);
      const explained = await failover.explain(error);
      if (!this.cancelled) deliver(explained);
    });
    this.call.on('status', ({ code }) => {
      if (code === 0 && !this.cancelled) deliver(new SluiceError('UNAVAILABLE', 'the node has ended the call'));
    });
  }

  /** Nothing is delivered afterwards. */
  cancel(): void {
    this.cancelled = true;
    this.call.cancel();
  }

  /** Cancels the call because its node is silent. */
  abandon(): SluiceError {
    this.cancel();
    this.failover.report(this.node, this.connection, 'DEADLINE_EXCEEDED');
    return new SluiceError('DEADLINE_EXCEEDED', 'the node does not answer');
  }
}
