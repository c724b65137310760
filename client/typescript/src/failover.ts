import { randomBytes } from 'node:crypto';
import { isIP } from 'node:net';
import { connect as connectTls } from 'node:tls';
import {
  type Channel,
  type ChannelCredentials,
  type ChannelOptions,
  Client as PlainClient,
  type ClientOptions,
  credentials,
  InterceptingCall,
  type Interceptor,
} from '@grpc/grpc-js';
import { LEADER_MISSING, NODE_FAILED, SluiceError } from './errors';
import { addressesOf, headersOf, type Settings, transportOf } from './settings';

export const SILENCE_MS = 5_000;
const REFUSING_MS_MAX = 3_000;
const FAILED_NODE_PENALTY_MS = 30_000;
const TLS_PROBE_MS = 2_000;
const SERVER_NAME = 'grpc.ssl_target_name_override';

const CHANNEL_OPTIONS: ChannelOptions = {
  'grpc.max_receive_message_length': 32 << 20,
  'grpc.max_reconnect_backoff_ms': 1_000,
  'grpc.enable_retries': 0,
  'grpc.keepalive_time_ms': 10_000,
  'grpc.keepalive_timeout_ms': SILENCE_MS,
  'grpc.keepalive_permit_without_calls': 1,
  // Or a new channel would share the connection that it is to replace.
  'grpc.use_local_subchannel_pool': 1,
};

export interface Connection {
  client: PlainClient;
  firstUsedAt?: number;
}

export interface Node {
  address: string;
  connection: Connection;
  failedAt: number;
  refusingSince?: number;
}

export const pauseMs = (attempt: number) => (Math.min(1_000, 20 * 2 ** attempt) * (1 + Math.random())) / 2;

/** Chooses the node and the connection for each attempt. Calls go to one node until it fails. */
export class Failover {
  readonly timeoutMs: number;
  private readonly nodes: Node[];
  private readonly transport: (host?: string) => ChannelCredentials;
  private readonly options: ClientOptions;
  private readonly idPrefix = randomBytes(8).toString('hex');
  private ids = 0;
  private closed = false;
  private mayLackTls: boolean;
  private tlsProbe?: { at: number; found: Promise<string | undefined> };

  constructor(settings: Settings) {
    const headers = headersOf(settings);
    const authorize: Interceptor = (options, nextCall) =>
      new InterceptingCall(nextCall(options), {
        start: (own, listener, next) => {
          own.merge(headers());
          next(own, listener);
        },
      });
    const interceptors = [...(settings.interceptors ?? []), authorize];
    this.options = { ...CHANNEL_OPTIONS, ...settings.channelOptions, interceptors };
    this.timeoutMs = settings.timeoutMs ?? 60_000;
    this.transport = transportOf(settings);
    this.mayLackTls = !this.transport()._isSecure();
    this.nodes = addressesOf(settings).map((address) => ({
      address,
      connection: this.connect(address),
      failedAt: -Math.random(),
    }));
  }

  /** Nodes remember ids of this form for longer than others. */
  nextRequestId(): string {
    return `${this.idPrefix}-${++this.ids}`;
  }

  pick(): Node {
    const node = this.nodes.reduce((best, node) => (node.failedAt < best.failedAt ? node : best));
    node.connection.firstUsedAt ??= performance.now();
    return node;
  }

  /** A stub whose calls use whatever connection `current` gives at the time. */
  stub<Stub>(
    kind: new (address: string, transport: ChannelCredentials, options: ClientOptions) => Stub,
    current: () => Connection,
  ): Stub {
    const channelOverride = new Proxy({} as Channel, {
      get: (_, name: keyof Channel) => {
        const channel = current().client.getChannel();
        return channel[name]?.bind(channel);
      },
    });
    // With a channel of its own, a stub ignores address and credentials.
    return new kind('', credentials.createInsecure(), { channelOverride, interceptors: this.options.interceptors });
  }

  /**
   * Records how an attempt ended. A node that is silent or only refuses comes after those that miss a leader. Its
   * connection is replaced, because a load balancer may lead a new one to another node.
   */
  report(node: Node, connection: Connection, code = 'OK'): void {
    const now = performance.now();
    let replace = false;
    this.mayLackTls &&= NODE_FAILED.includes(code);
    if (NODE_FAILED.includes(code)) {
      node.failedAt = now + FAILED_NODE_PENALTY_MS;
      replace = code === 'DEADLINE_EXCEEDED';
    } else if (LEADER_MISSING.includes(code) || code === 'RequestThrottled') {
      replace = now - (node.refusingSince ??= now) >= REFUSING_MS_MAX;
      if (replace) [node.failedAt, node.refusingSince] = [now + FAILED_NODE_PENALTY_MS, undefined];
      else if (LEADER_MISSING.includes(code)) node.failedAt = Math.max(node.failedAt, now);
    } else {
      node.refusingSince = undefined;
    }
    // A young connection may still be in its handshake.
    const isOld = now - (connection.firstUsedAt ?? now) >= SILENCE_MS;
    if (replace && isOld && node.connection === connection && !this.closed) {
      node.connection = this.connect(node.address);
      connection.client.close(); // calls in flight go on
    }
  }

  /** Names TLS as the cause if no node has ever answered, all have failed, and one speaks TLS. */
  async explain(error: SluiceError): Promise<SluiceError> {
    if (error.code !== 'UNAVAILABLE' || !this.mayLackTls || this.nodes.some((node) => node.failedAt <= 0)) return error;
    if (!this.tlsProbe || performance.now() - this.tlsProbe.at >= SILENCE_MS) {
      const probes = Promise.all(this.nodes.map((node) => speaksTls(node.address)));
      this.tlsProbe = { at: performance.now(), found: probes.then((all) => this.nodes[all.indexOf(true)]?.address) };
    }
    const address = await this.tlsProbe.found;
    return address ? new SluiceError('TlsRequired', `${address} speaks TLS; set SLUICE_TLS_CA or tls`) : error;
  }

  close(): void {
    this.closed = true;
    this.nodes.forEach((node) => node.connection.client.close());
  }

  private connect(address: string): Connection {
    const { host } = targetOf(address);
    if (!isIP(host) || this.options[SERVER_NAME])
      return { client: new PlainClient(address, this.transport(), this.options) };
    // gRPC sends the host as the name of the TLS server, and Node.js refuses an IP address there.
    return { client: new PlainClient(address, this.transport(host), { ...this.options, [SERVER_NAME]: 'ip.invalid' }) };
  }
}

function targetOf(address: string): { host: string; port: number } {
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon).replace(/[[\]]/g, ''), port: Number(address.slice(colon + 1)) };
}

/** Only makes a handshake, and sends no credentials. */
function speaksTls(address: string): Promise<boolean> {
  const target = targetOf(address);
  return new Promise<boolean>((resolve) => {
    const socket = connectTls({ ...target, timeout: TLS_PROBE_MS });
    // Before a certificate is refused as untrusted, the socket notes why.
    const end = (secure: boolean) => {
      resolve(secure || Boolean(socket.authorizationError));
      socket.destroy();
    };
    socket.on('secureConnect', () => end(true));
    for (const event of ['error', 'timeout', 'close']) socket.on(event, () => end(false));
  }).catch(() => false);
}
