import { isUint8Array } from '@streambus/runtime';
import { show } from '../base/json.ts';
import { isRecord } from '../base/objects.ts';
import { refuseData } from '../base/schema-error.ts';
import { formatDate, formatTime, formatTimestamp, parseDate, parseTime, parseTimestamp } from '../base/times.ts';
import { formatDecimal, maxDecimalDigits, parseDecimal } from './decimal.ts';
import type { AvroType } from './model.ts';

/** The JavaScript representation of a value. */
export type ValueKind = 'null' | 'boolean' | 'number' | 'string' | 'bytes' | 'list' | 'object';

/** An Avro logical type, such as a date or a decimal. */
export interface LogicalType {
  /** Logical types of one family differ only in their unit. Decoding uses the writer's unit. */
  readonly family: string;
  readonly shows: ValueKind;
  /** Only for timestamps: the number of fractional-second digits, and the suffix of the time zone. */
  readonly timestamp?: { readonly digits: number; readonly zone: string };
  /** Converts a decoded raw value to the value that the application receives. */
  format(raw: unknown): unknown;
  /** @returns the raw value, which the encoder still has to validate @throws SchemaError INVALID_DATA */
  parse(value: unknown): unknown;
}

const times: Readonly<Record<string, LogicalType>> = {
  'int date': { family: 'date', shows: 'string', format: formatDate, parse: parseDate },
  'int time-millis': time(3),
  'long time-micros': time(6),
  'long timestamp-millis': timestamp('timestamp', 3),
  'long timestamp-micros': timestamp('timestamp', 6),
  'long timestamp-nanos': timestamp('timestamp', 9),
  'long local-timestamp-millis': timestamp('local-timestamp', 3),
  'long local-timestamp-micros': timestamp('local-timestamp', 6),
  'long local-timestamp-nanos': timestamp('local-timestamp', 9),
};

function time(digits: number): LogicalType {
  return {
    family: 'time',
    shows: 'string',
    format: (raw) => formatTime(raw, digits),
    parse: (value) => parseTime(value, digits),
  };
}

function timestamp(family: 'timestamp' | 'local-timestamp', digits: number): LogicalType {
  const zone = family === 'timestamp' ? 'Z' : '';
  return {
    family,
    shows: 'string',
    timestamp: { digits, zone },
    format: (raw) => formatTimestamp(raw, digits, zone),
    parse: (value) => parseTimestamp(value, digits, zone),
  };
}

const duration: LogicalType = { family: 'duration', shows: 'object', format: formatDuration, parse: parseDuration };
const uuidOfBytes: LogicalType = { family: 'uuid', shows: 'string', format: formatUuid, parse: parseUuid };

/** Returns the logical type, if any. Unknown and invalid ones are ignored, as the Avro specification requires. */
export function logicalTypeOf(type: AvroType): LogicalType | undefined {
  if (type.kind === 'union') return undefined;
  const name = type.properties['logicalType'];
  if (typeof name !== 'string') return undefined;
  if (type.kind === 'fixed') {
    if (name === 'duration' && type.size === 12) return duration;
    if (name === 'uuid' && type.size === 16) return uuidOfBytes;
  }
  if (name === 'decimal' && (type.kind === 'bytes' || type.kind === 'fixed')) {
    return decimal(
      type.properties['precision'],
      type.properties['scale'] ?? 0,
      type.kind === 'fixed' ? type.size : undefined,
    );
  }
  return Object.hasOwn(times, `${type.kind} ${name}`) ? times[`${type.kind} ${name}`] : undefined;
}

/** Chooses the conversion of raw values. They are in the writer's time unit or decimal scale, whatever the reader has. */
export function chooseFormat(writer: AvroType, reader: AvroType): LogicalType['format'] | undefined {
  const wanted = logicalTypeOf(reader);
  const written = logicalTypeOf(writer);
  if (wanted === undefined || written === undefined) return wanted?.format;
  if (wanted.timestamp !== undefined) {
    const { digits, zone } = wanted.timestamp;
    const writtenDigits = written.timestamp?.digits;
    if (writtenDigits !== undefined) return (raw) => formatTimestamp(raw, writtenDigits, zone);
    if (written.family === 'date')
      return (days) => wanted.format(BigInt(days as number) * 86_400n * 10n ** BigInt(digits));
  }
  if (written.shows === wanted.shows) return written.format;
  return () => refuseData(`a ${written.family} cannot be read as a ${wanted.family}`);
}

/** Describes what validation does not enforce of a type's `logicalType`. */
export function describeUnenforced(type: AvroType): string | undefined {
  const name = type.kind === 'union' ? undefined : type.properties['logicalType'];
  if (name === undefined) return undefined;
  const family = logicalTypeOf(type)?.family;
  if (family === 'decimal') return 'the precision of a decimal';
  return family === undefined || family === 'time' ? `the logical type ${show(name)} of ${type.kind}` : undefined;
}

function decimal(precision: unknown, scale: unknown, size: number | undefined): LogicalType | undefined {
  if (!Number.isInteger(precision) || !Number.isInteger(scale)) return undefined;
  const [digits, fraction] = [precision as number, scale as number];
  if (digits < 1 || fraction < 0 || fraction > Math.min(digits, maxDecimalDigits)) return undefined;
  return {
    family: 'decimal',
    shows: 'string',
    format: (raw) => formatDecimal(raw as Uint8Array, fraction),
    parse: (value) => (isUint8Array(value) ? value : parseDecimal(value, digits, fraction, size)),
  };
}

function formatUuid(raw: unknown): string {
  const text = Buffer.from(raw as Uint8Array).toString('hex');
  return text.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function parseUuid(value: unknown): unknown {
  if (typeof value !== 'string') return value;
  if (!/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(value)) refuseData(`${show(value)} is not a UUID`);
  return new Uint8Array(Buffer.from(value.replaceAll('-', ''), 'hex'));
}

const durationParts = ['months', 'days', 'milliseconds'] as const;
const durationFields = durationParts.map((name) => ({ name }));

function formatDuration(raw: unknown): Record<string, number> {
  const { buffer, byteOffset } = raw as Uint8Array;
  const view = new DataView(buffer, byteOffset, 12);
  return Object.fromEntries(durationParts.map((part, index) => [part, view.getUint32(4 * index, true)]));
}

function parseDuration(value: unknown): unknown {
  if (!isRecord(value, durationFields)) return value;
  const unknown = Object.keys(value).find(
    (key) => value[key] !== undefined && !durationParts.some((part) => part === key),
  );
  if (unknown !== undefined) refuseData(`a duration has no part ${show(unknown)}; it has ${durationParts.join(', ')}`);
  const view = new DataView(new ArrayBuffer(12));
  for (const [index, part] of durationParts.entries()) {
    const number = value[part] ?? 0;
    if (!Number.isInteger(number) || (number as number) < 0 || (number as number) >= 2 ** 32) {
      refuseData(`${part} of a duration is ${show(number)}; it must be an integer from 0 to ${2 ** 32 - 1}`);
    }
    view.setUint32(4 * index, number as number, true);
  }
  return new Uint8Array(view.buffer);
}
