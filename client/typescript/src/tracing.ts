// Passes W3C trace context in message attributes. OpenTelemetry's API keeps what an application has set up under a
// global symbol, so that all copies of it agree; reading that needs no import and survives a bundler.
import type * as api from './generated/api';
import { sizeOf } from './sizes';

const FIELDS = ['traceparent', 'tracestate'];
const ATTRIBUTES_MAX = 10;
/** Below the smallest default limit, which is that of topics. */
const BYTES_MAX = 250_000;

interface OpenTelemetry {
  context?: { active(): unknown; with<T>(context: unknown, run: () => T): T };
  propagation?: {
    inject(context: unknown, carrier: null, setter: { set(carrier: null, name: string, value: string): void }): void;
    extract(
      context: unknown,
      carrier: null,
      getter: { keys(): string[]; get(carrier: null, name: string): unknown },
    ): unknown;
  };
}

const openTelemetry = (): OpenTelemetry => Reflect.get(globalThis, Symbol.for('opentelemetry.js.api.1')) ?? {};

type Attributes = Record<string, api.MessageAttributeValueInit>;

/** Adds nothing that could make the message invalid. */
export function withTraceContext<Entry extends { messageAttributes?: Attributes }>(entry: Entry): Entry {
  const { context, propagation } = openTelemetry();
  if (!context || !propagation || entry.messageAttributes?.traceparent) return entry;
  const messageAttributes = { ...entry.messageAttributes };
  propagation.inject(context.active(), null, {
    set(_, name, stringValue) {
      if (FIELDS.includes(name) && stringValue) messageAttributes[name] = { dataType: 'String', stringValue };
    },
  });
  const fits = Object.keys(messageAttributes).length <= ATTRIBUTES_MAX && sizeOf(entry) <= BYTES_MAX;
  return fits ? { ...entry, messageAttributes } : entry;
}

/** Returns what runs a function in the trace of a message, or else in the context that is active now. */
export function traceRunner(): <T>(message: api.Message, run: () => T) => T {
  const base = openTelemetry().context?.active();
  return (message, run) => {
    const { context, propagation } = openTelemetry();
    if (!context || !propagation) return run();
    const getter = { keys: () => FIELDS, get: (_: null, name: string) => message.messageAttributes[name]?.stringValue };
    return context.with(propagation.extract(base ?? context.active(), null, getter), run);
  };
}
