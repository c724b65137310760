import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client as Connection, type Metadata, type MethodDefinition } from '@grpc/grpc-js';
import { convert, isTemporary, LEADER_MISSING, NODE_FAILED, type SluiceError } from './errors';
import { addressesOf, headersOf, type Settings, transportOf } from './settings';

export const SILENCE_MS = 5_000;
/** A cluster knows a request id for two minutes. */
const RETRY_MS_MAX = 100_000;
const FAILED_NODE_PENALTY_MS = 30_000;

export interface CallOptions {
  signal?: AbortSignal;
}

export interface Node {
  connection: Connection;
  failedAt: number;
}

export const pauseMs = (attempt: number) => (Math.min(1_000, 20 * 2 ** attempt) * (1 + Math.random())) / 2;

/** Calls go to one node until it fails, and are then repeated at another. */
export class Failover {
  readonly nodes: Node[];
  readonly headers: Metadata;
  readonly timeoutMs: number;
  private readonly idPrefix = randomBytes(8).toString('hex');
  private ids = 0;

  constructor(settings: Settings) {
    this.headers = headersOf(settings);
    this.timeoutMs = settings.timeoutMs ?? 60_000;
    const transport = transportOf(settings);
    const options = {
      'grpc.max_receive_message_length': 32 << 20,
      'grpc.max_reconnect_backoff_ms': 1_000,
      'grpc.enable_retries': 0,
    };
    this.nodes = addressesOf(settings).map((address) => ({
      connection: new Connection(address, transport, options),
      failedAt: -Math.random(),
    }));
  }

  pick(): Node {
    return this.nodes.reduce((best, node) => (node.failedAt < best.failedAt ? node : best));
  }

  /** A node that does not answer comes after those that only miss a leader. */
  report(node: Node, { code }: SluiceError): void {
    if (NODE_FAILED.includes(code)) node.failedAt = performance.now() + FAILED_NODE_PENALTY_MS;
    if (LEADER_MISSING.includes(code)) node.failedAt = performance.now();
  }

  async call<R>(
    method: MethodDefinition<object, R>,
    request: { requestId?: string; waitTimeSeconds?: number },
    { signal }: CallOptions = {},
  ): Promise<R> {
    const requestId = request.requestId || `${this.idPrefix}-${++this.ids}`;
    const bytes = method.requestSerialize({ ...request, requestId });
    const waitMs = method.path.endsWith('/ReceiveMessage') ? 1_000 * Math.max(0, request.waitTimeSeconds ?? 20) : 0;
    const end = performance.now() + Math.min(RETRY_MS_MAX, this.timeoutMs + waitMs);
    for (let attempt = 0, patienceMs = SILENCE_MS; ; attempt++) {
      const node = this.pick();
      try {
        return await this.attempt(node, method, bytes, Math.min(end - performance.now(), waitMs + patienceMs), signal);
      } catch (error) {
        signal?.throwIfAborted();
        if (!isTemporary(error)) throw error;
        this.report(node, error);
        const pause = pauseMs(attempt);
        if (performance.now() + pause >= end) throw error;
        if (['DEADLINE_EXCEEDED', 'RequestTimeout'].includes(error.code)) patienceMs *= 1.5; // it may simply be slow
        await sleep(pause);
      }
    }
  }

  private attempt<R>(node: Node, method: MethodDefinition<object, R>, bytes: Buffer, ms: number, signal?: AbortSignal) {
    signal?.throwIfAborted();
    return new Promise<R>((resolve, reject) => {
      const cancel = () => call.cancel();
      const call = node.connection.makeUnaryRequest(
        method.path,
        () => bytes,
        method.responseDeserialize,
        bytes,
        this.headers.clone(),
        { deadline: Date.now() + Math.ceil(ms) },
        (error, response) => {
          signal?.removeEventListener('abort', cancel);
          if (error) reject(convert(error));
          else resolve(response as R);
        },
      );
      signal?.addEventListener('abort', cancel);
    });
  }
}
