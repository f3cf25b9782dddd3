import type { Field, Fields, PrimitiveType } from './schema.ts';
import { inVersions } from './version-range.ts';

/** The UUID of 16 zero bytes, which Kafka uses for "no id". */
export const zeroUuid = '00000000-0000-0000-0000-000000000000';

const noBytes = new Uint8Array(0);

const impliedDefaults: Readonly<Record<PrimitiveType, unknown>> = {
  boolean: false,
  int8: 0,
  int16: 0,
  uint16: 0,
  int32: 0,
  int64: 0,
  float64: 0,
  uuid: zeroUuid,
  string: '',
  bytes: noBytes,
  records: noBytes,
};

/** The value of a field that is omitted, or that the version does not have. */
export function defaultOf(field: Field): unknown {
  if (field.type === 'array') return field.default === null ? null : [];
  if (field.type === 'struct') return field.default === null ? null : defaultsOf(field.fields);
  return field.default === undefined ? impliedDefaults[field.type] : field.default;
}

/** A struct with the default value of every field. */
export function defaultsOf(fields: Fields): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, defaultOf(field)]));
}

/**
 * Whether a message to encode may omit this field, because it has a default, is tagged, or is missing in some
 * versions.
 */
export function isOmissible(field: Field): boolean {
  return 'default' in field || field.tag !== undefined || field.versions !== '0+';
}

/** Whether this version encodes the field at its position, rather than as a tagged field. */
export function isInline(field: Field, version: number): boolean {
  return inVersions(field.versions, version) && !inVersions(field.tagged, version);
}

/** The tagged fields of this version, sorted by tag. */
export function taggedFields(fields: Fields, version: number): [name: string, field: Field][] {
  return Object.entries(fields)
    .filter(([, field]) => inVersions(field.versions, version) && inVersions(field.tagged, version))
    .sort(([, one], [, other]) => (one.tag ?? 0) - (other.tag ?? 0));
}

/** The size of fixed-size types, 0 for the others. */
export const fixedBytes: Readonly<Record<PrimitiveType, number>> = {
  boolean: 1,
  int8: 1,
  int16: 2,
  uint16: 2,
  int32: 4,
  int64: 8,
  float64: 8,
  uuid: 16,
  string: 0,
  bytes: 0,
  records: 0,
};

/** The minimum size of a value, which is used to check counts before memory is allocated. */
export function minimumBytes(type: PrimitiveType | 'array', flexible: boolean): number {
  if (type !== 'array' && fixedBytes[type] > 0) return fixedBytes[type];
  if (flexible) return 1;
  return type === 'string' ? 2 : 4;
}

/** The minimum size of a struct in a version. */
export function minimumStructBytes(fields: Fields, version: number, flexible: boolean): number {
  return Object.values(fields)
    .filter((field) => isInline(field, version))
    .map((field) => {
      if (field.type !== 'struct') return minimumBytes(field.type, flexible);
      // A null struct is only its marker.
      return inVersions(field.nullable, version) ? 1 : minimumStructBytes(field.fields, version, flexible);
    })
    .reduce((sum, bytes) => sum + bytes, flexible ? 1 : 0);
}

/** The minimum size of a list element. */
export function minimumItemBytes(items: PrimitiveType | Fields, version: number, flexible: boolean): number {
  return typeof items === 'string' ? minimumBytes(items, flexible) : minimumStructBytes(items, version, flexible);
}
