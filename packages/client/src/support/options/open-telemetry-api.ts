/** Attributes of a span or a measurement. */
export type Attributes = Record<string, string | number | boolean>;

export interface Span {
  setAttributes(attributes: Attributes): unknown;
  setStatus(status: { code: number; message?: string }): unknown;
  recordException(error: Error): void;
  end(): void;
}

export interface Tracer {
  startSpan(name: string, options: object, context: unknown): Span;
}

export interface HeaderGetter {
  keys(carrier: unknown): string[];
  get(carrier: unknown, name: string): string | string[] | undefined;
}

export interface Histogram {
  record(value: number, attributes: Attributes): void;
}

export interface Counter {
  add(value: number, attributes: Attributes): void;
}

export interface Meter {
  createHistogram(name: string, options: object): Histogram;
  createCounter(name: string, options: object): Counter;
}

/**
 * The module `@opentelemetry/api`, as in `import * as openTelemetry from '@opentelemetry/api'`. Only the members that
 * the client uses are declared, so that applications without OpenTelemetry need not install its types.
 */
export interface OpenTelemetryApi {
  readonly ROOT_CONTEXT: unknown;
  readonly context: {
    active(): unknown;
    with(context: unknown, callback: () => unknown): unknown;
  };
  readonly propagation: {
    inject(context: unknown, carrier: unknown): void;
    extract(context: unknown, carrier: unknown, getter: HeaderGetter): unknown;
  };
  readonly trace: {
    getTracer(name: string): Tracer;
    setSpan(context: unknown, span: Span): unknown;
    getSpanContext(context: unknown): object | undefined;
  };
  readonly metrics: {
    getMeterProvider(): { getMeter(name: string): Meter };
  };
}
