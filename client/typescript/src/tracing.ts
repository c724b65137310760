// Carries W3C trace context in the form of AWS's trace header, which is no part of a message's content. OpenTelemetry's
// API keeps what an application has set up under a global symbol, so that all copies of it agree; reading that needs no
// import and survives a bundler.
import type * as api from './generated/api';

const STATE = ';TraceState=';
const STATE_CHARACTERS_MAX = 512;
const IDS = /^(?=.*Root=1-([0-9a-f]{8})-([0-9a-f]{24}))(?=.*Parent=([0-9a-f]{16}))/;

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

/** Empty outside a trace, and without OpenTelemetry. */
export function currentHeader(): string {
  const { context, propagation } = openTelemetry();
  const fields: Record<string, string | undefined> = {};
  if (context) propagation?.inject(context.active(), null, { set: (_, name, value) => (fields[name] = value) });
  if (!fields.traceparent) return '';
  const [, trace, span, flags] = fields.traceparent.split('-');
  // Readers of the header split it at these characters.
  const state = fields.tracestate?.replace(/[%=;]/g, encodeURIComponent);
  const header = `Root=1-${trace.slice(0, 8)}-${trace.slice(8)};Parent=${span};Sampled=${parseInt(flags, 16) % 2}`;
  return state && state.length <= STATE_CHARACTERS_MAX ? header + STATE + state : header;
}

/** Returns what runs a function in the trace of a message, or else in the context that is active now. */
export function traceRunner(): <T>(message: api.Message, run: () => T) => T {
  const base = openTelemetry().context?.active();
  return (message, run) => {
    const { context, propagation } = openTelemetry();
    if (!context || !propagation) return run();
    const header = message.attributes.AWSTraceHeader ?? '';
    const ids = IDS.exec(header);
    const fields: Record<string, string | undefined> = {
      traceparent: ids ? `00-${ids[1]}${ids[2]}-${ids[3]}-${header.includes('Sampled=1') ? '01' : '00'}` : undefined,
      tracestate: header
        .split(STATE)
        .at(1)
        ?.replace(/%(25|3D|3B)/g, decodeURIComponent),
    };
    const getter = { keys: () => Object.keys(fields), get: (_: null, name: string) => fields[name] };
    return context.with(propagation.extract(base ?? context.active(), null, getter), run);
  };
}
