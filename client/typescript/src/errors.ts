import { inspect } from 'node:util';
import { type ServiceError, status } from '@grpc/grpc-js';

export const NODE_FAILED = ['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'CANCELLED', 'INTERNAL', 'UNKNOWN'];
export const LEADER_MISSING = ['ServiceUnavailable', 'RequestTimeout'];
const THROTTLED = ['RequestThrottled', 'ProvisionedThroughputExceededException'];

/** A failed call. `code` is Sluice's, such as QueueDoesNotExist, or gRPC's if no node has answered. */
export class SluiceError extends Error {
  override readonly name = 'SluiceError';

  constructor(
    readonly code: string,
    message: string,
    options?: ErrorOptions,
  ) {
    super(`${code}: ${message}`, options);
  }

  /** Whether the cluster was unreachable or overloaded. The call may have taken effect. */
  get temporary(): boolean {
    return [...NODE_FAILED, ...LEADER_MISSING, ...THROTTLED].includes(this.code);
  }
}

/**
 * Thrown by a handler whose message can never succeed. It becomes a dead letter at once, with this error's message as
 * the reason. Without a dead-letter queue it has failed like any other.
 */
export class Reject extends Error {
  override readonly name = 'Reject';
}

export function convert(cause: ServiceError): SluiceError {
  const code = cause.metadata.get('sluice-error-code')[0] ?? status[cause.code];
  return new SluiceError(code.toString(), cause.details, { cause });
}

export const isTemporary = (error: unknown): error is SluiceError => error instanceof SluiceError && error.temporary;

export const isInvalidRequest = (error: unknown) =>
  error instanceof SluiceError && (error.cause as ServiceError | undefined)?.code === status.INVALID_ARGUMENT;

/** Text that a node accepts as the reason of a failure, whatever was thrown. */
export function reasonOf(thrown: unknown, charactersMax: number): string {
  const text = thrown instanceof Error || typeof thrown === 'string' ? String(thrown) : inspect(thrown);
  return Buffer.from([...text.slice(0, 2 * charactersMax)].slice(0, charactersMax).join('')).toString() || 'failed';
}

export const warn = (what: string, error: unknown) => process.emitWarning(`${what}: ${error}`, 'SluiceWarning');
