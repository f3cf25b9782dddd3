import protobuf from 'protobufjs/minimal.js';

/** One value that a client measured. */
export interface MetricPoint {
  /** OpenTelemetry's name: `org.apache.kafka.producer.record.send.total`. */
  readonly name: string;
  readonly description: string;
  /** A counter only grows. */
  readonly kind: 'gauge' | 'counter';
  /** Whether the value is the difference since the last push. */
  readonly isDelta: boolean;
  readonly value: number;
  /** Attributes of the client and of the value. */
  readonly attributes: ReadonlyMap<string, string>;
}

type Reader = protobuf.Reader;
type Fields = Readonly<Record<number, (reader: Reader) => void>>;

const deltaTemporality = 1;

/**
 * Decodes OpenTelemetry's MetricsData (opentelemetry/proto/metrics/v1): gauges and sums, which Kafka clients send. Histograms and summaries are skipped.
 * The generator yields one value at a time, so that its caller can pause.
 *
 * @throws Error when it reaches bytes that are not such a message
 */
export function* readMetrics(bytes: Uint8Array): Generator<MetricPoint, void, undefined> {
  for (const resourceMetrics of messagesIn(bytes, 1)) {
    const ofResource = new Map<string, string>();
    for (const resource of messagesIn(resourceMetrics, 1)) {
      for (const attribute of messagesIn(resource, 1)) readAttribute(attribute, ofResource);
    }
    for (const scope of messagesIn(resourceMetrics, 2)) {
      for (const metric of messagesIn(scope, 2)) yield* readMetric(metric, ofResource);
    }
  }
}

function* readMetric(
  metric: Uint8Array,
  ofResource: ReadonlyMap<string, string>,
): Generator<MetricPoint, void, undefined> {
  let [name, description, isMonotonic, isDelta] = ['', '', false, false];
  const points: Uint8Array[] = [];
  const addPoint = (reader: Reader): void => void points.push(reader.bytes());
  const sum: Fields = {
    1: addPoint,
    2: (reader) => {
      isDelta = reader.int32() === deltaTemporality;
    },
    3: (reader) => {
      isMonotonic = reader.bool();
    },
  };
  readMessage(metric, {
    1: (reader) => {
      name = reader.string();
    },
    2: (reader) => {
      description = reader.string();
    },
    5: (reader) => readMessage(reader.bytes(), { 1: addPoint }),
    7: (reader) => readMessage(reader.bytes(), sum),
  });
  const kind = isMonotonic ? 'counter' : 'gauge';
  for (const point of points) yield { name, description, kind, isDelta, ...readPoint(point, ofResource) };
}

function readPoint(
  point: Uint8Array,
  ofResource: ReadonlyMap<string, string>,
): Pick<MetricPoint, 'value' | 'attributes'> {
  let value = 0;
  const attributes = new Map(ofResource);
  readMessage(point, {
    4: (reader) => {
      value = reader.double();
    },
    6: (reader) => {
      // Above 2^53 the nearest number is good enough.
      value = Number(String(reader.sfixed64()));
    },
    7: (reader) => readAttribute(reader.bytes(), attributes),
  });
  return { value, attributes };
}

function readAttribute(attribute: Uint8Array, into: Map<string, string>): void {
  let [key, value] = ['', ''];
  const anyValue: Fields = {
    1: (reader) => {
      value = reader.string();
    },
    2: (reader) => {
      value = String(reader.bool());
    },
    3: (reader) => {
      value = String(reader.int64());
    },
    4: (reader) => {
      value = String(reader.double());
    },
  };
  readMessage(attribute, {
    1: (reader) => {
      key = reader.string();
    },
    2: (reader) => readMessage(reader.bytes(), anyValue),
  });
  if (key !== '') into.set(key, value);
}

/** Yields the messages in one field of a message. */
function* messagesIn(message: Uint8Array, field: number): Generator<Uint8Array, void, undefined> {
  const reader = protobuf.Reader.create(message);
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    if (tag >>> 3 === field) yield reader.bytes();
    else reader.skipType(tag & 7);
  }
}

function readMessage(message: Uint8Array, fields: Fields): void {
  const reader = protobuf.Reader.create(message);
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const read = fields[tag >>> 3];
    if (read === undefined) reader.skipType(tag & 7);
    else read(reader);
  }
}
