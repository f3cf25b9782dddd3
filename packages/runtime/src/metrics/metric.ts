import { isPromise } from '../base/realms.ts';
import type { Counter, Histogram, HistogramValue, Meters, Sample } from './meters.ts';

/** The series of a metric, produced one by one, so that a long scrape can yield to the event loop. */
export type Collected<Value> = Iterable<Sample<Value>> | Promise<Iterable<Sample<Value>>>;

/** A value without labels (undefined while it is not known), or one sample for each combination of labels. */
type Read<Value> = Value | undefined | Iterable<Sample<Value>>;

interface Declaration<Type extends string, Source> {
  readonly type: Type;
  /** By Prometheus convention it ends in the unit (`_bytes`, `_seconds`), and for counters in `_total`. */
  readonly name: string;
  /** One sentence or two for operators, in the terms of the field. */
  readonly help: string;
  /** Names of the labels, in the order of the samples' values. Default: none. */
  readonly labels?: readonly string[];
  /** A meter, or a function that each scrape calls. */
  readonly source: Source;
}

type Source<Meter, Value> = Meter | Pick<Meters<Meter>, 'series'> | (() => Read<Value> | Promise<Read<Value>>);

/** A metric's name, description and source of values. */
export type MetricDeclaration =
  | Declaration<'counter', Source<Counter, number>>
  | Declaration<'gauge', () => Read<number> | Promise<Read<number>>>
  /** Durations: measured in milliseconds, exposed in seconds. */
  | Declaration<'histogram', Source<Histogram, HistogramValue>>;

interface MetricFacts {
  readonly name: string;
  readonly help: string;
  readonly labelNames: readonly string[];
}

/** A metric as a scrape reads it. */
export type MetricFamily = MetricFacts &
  (
    | { readonly type: 'counter' | 'gauge'; collect(): Collected<number> }
    | { readonly type: 'histogram'; collect(): Collected<HistogramValue> }
  );

/** Declares a metric. */
export function declareMetric(declaration: MetricDeclaration): MetricFamily {
  const { name, help, labels: labelNames = [] } = declaration;
  const facts = { name, help, labelNames };
  switch (declaration.type) {
    case 'histogram':
      return { ...facts, type: 'histogram', collect: collectorOf(declaration.source, (histogram) => histogram) };
    case 'counter':
      return { ...facts, type: 'counter', collect: collectorOf(declaration.source, ({ value }) => value) };
    case 'gauge':
      return { ...facts, type: 'gauge', collect: collectorOf(declaration.source, (value: number) => value) };
  }
}

function collectorOf<Meter extends object | number, Value extends object | number>(
  source: Source<Meter, Value>,
  valueIn: (meter: Meter) => Value,
): () => Collected<Value> {
  if (typeof source === 'function') {
    return () => {
      const read = source();
      return isPromise(read) ? read.then(samplesOf) : samplesOf(read);
    };
  }
  if (typeof source === 'object' && 'series' in source) return () => seriesOf(source, valueIn);
  return () => [{ labels: [], value: valueIn(source) }];
}

function samplesOf<Value extends object | number>(read: Read<Value>): Iterable<Sample<Value>> {
  if (read === undefined) return [];
  return typeof read === 'object' && Symbol.iterator in read ? read : [{ labels: [], value: read }];
}

function* seriesOf<Meter, Value>(
  meters: Pick<Meters<Meter>, 'series'>,
  valueIn: (meter: Meter) => Value,
): Generator<Sample<Value>> {
  for (const { labels, value } of meters.series()) yield { labels, value: valueIn(value) };
}
