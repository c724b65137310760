import { setTimeout as sleep } from 'node:timers/promises';
import { Metadata, type MethodDefinition } from '@grpc/grpc-js';
import { requireValid } from './contracts';
import { convert, SluiceError } from './errors';
import { type Connection, type Failover, pauseMs, SILENCE_MS } from './failover';

/** A cluster knows a request id for two minutes. */
const RETRY_MS_MAX = 100_000;

export interface CallOptions {
  signal?: AbortSignal;
  /** Instead of the client's. */
  timeoutMs?: number;
  /** Further headers. */
  metadata?: Record<string, string>;
}

type Method<R> = MethodDefinition<object, R> & { requestType?: { type: { name?: string } } };

/** Repeats a call under one request id, until it has a response or its time is over. */
export async function call<R>(
  failover: Failover,
  method: Method<R>,
  request: { requestId?: string; waitTimeSeconds?: number } = {},
  options: CallOptions = {},
): Promise<R> {
  requireValid(method.requestType?.type.name ?? '', request);
  const bytes = method.requestSerialize({ ...request, requestId: request.requestId || failover.nextRequestId() });
  const waitMs = method.path.endsWith('/ReceiveMessage') ? 1_000 * Math.max(0, request.waitTimeSeconds ?? 20) : 0;
  const timeoutMs = Math.min(RETRY_MS_MAX, options.timeoutMs ?? failover.timeoutMs + waitMs);
  const end = performance.now() + timeoutMs;
  let last: SluiceError | undefined;
  for (let attempts = 0, patienceMs = SILENCE_MS; ; attempts++) {
    const node = failover.pick();
    const [connection, leftMs] = [node.connection, end - performance.now()];
    try {
      const response = await attempt(connection, method, bytes, Math.min(leftMs, waitMs + patienceMs), options);
      failover.report(node, connection);
      return response;
    } catch (error) {
      options.signal?.throwIfAborted();
      if (!(error instanceof SluiceError)) throw error;
      // An attempt that had hardly any time says nothing about its node.
      if (error.code === 'DEADLINE_EXCEEDED' && leftMs < Math.min(1_000, timeoutMs / 2)) throw last ?? error;
      failover.report(node, connection, error.code);
      last = await failover.explain(error);
      const pause = pauseMs(attempts);
      if (!last.temporary || performance.now() + pause >= end) throw last;
      if (['DEADLINE_EXCEEDED', 'RequestTimeout'].includes(last.code)) patienceMs *= 1.5; // it may simply be slow
      await sleep(pause);
    }
  }
}

function attempt<R>(connection: Connection, method: Method<R>, bytes: Buffer, ms: number, options: CallOptions) {
  const { signal, metadata = {} } = options;
  signal?.throwIfAborted();
  const headers = new Metadata();
  Object.entries(metadata).forEach(([name, value]) => headers.set(name, value));
  return new Promise<R>((resolve, reject) => {
    const cancel = () => call.cancel();
    const call = connection.client.makeUnaryRequest(
      method.path,
      () => bytes,
      method.responseDeserialize,
      bytes,
      headers,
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
