import type { OpenTelemetryApi } from '@streambus/client';
import { callSafely } from '@streambus/runtime';
import type { Row, StoredOptions, TraceContext } from './rows.ts';

const getter = {
  keys: (trace: TraceContext): string[] => Object.keys(trace),
  get: (trace: TraceContext, name: string): string | undefined => trace[name],
};

/** The active context, as the application's propagator writes it. */
export function activeTrace(api: OpenTelemetryApi | undefined): TraceContext | undefined {
  if (api === undefined) return undefined;
  const trace: TraceContext = {};
  callSafely('OpenTelemetry', () => api.propagation.inject(api.context.active(), trace));
  return trace;
}

/** Calls `send` in the context in which the row was inserted, so that the client continues that trace. */
export function inTraceOf(api: OpenTelemetryApi | undefined, row: Row, send: () => Promise<unknown>): Promise<unknown> {
  if (api === undefined) return send();
  const { trace = {} } = JSON.parse(row.options) as StoredOptions;
  const context = callSafely('OpenTelemetry', () => api.propagation.extract(api.ROOT_CONTEXT, trace, getter));
  return api.context.with(context ?? api.ROOT_CONTEXT, send) as Promise<unknown>;
}
