import { isDeepStrictEqual } from 'node:util';
import { isUint8Array } from '@streambus/runtime';
import { type ProtobufSchema, SchemaError } from '@streambus/schemas';
import { readRegistered } from '@streambus/schemas/registry';
import type { OnWarning } from '../../output/warning.ts';
import type { Registry } from './id-lookups.ts';
import { subjectPath } from './registered-versions.ts';
import { RefusedRequest } from './registry-client.ts';

/** Maps and optional fields can give every record another shape. */
const maxShapes = 1000;
const maxVersions = 20;

/**
 * Creates a check that a decoded Protobuf value keeps its message and its field numbers when the latest version encodes
 * it. An export names neither, but decoding fills in defaults, so the shape of a value shows where it may come from.
 *
 * @param chosen - the message that the user has named
 */
export async function readOriginCheck(
  registry: Registry,
  subject: string,
  latest: ProtobufSchema,
  chosen: string | undefined,
  warn: OnWarning | undefined,
): Promise<(value: unknown) => void> {
  const versions = [latest, ...(await readOlderVersions(registry, subject))];
  const message = chosen ?? latest.typeName;
  const read = (bytes: Uint8Array): unknown => attempt(() => latest.decode(bytes, { message }));
  const accepted = new Set<string>();
  return (value) => {
    const shape = shapeOf(value);
    if (accepted.has(shape)) return;
    const copy = read(latest.encode(value, { message }));
    const originals = versions.flatMap((version) => encodeIfExact(version, message, value) ?? []);
    const other = originals.length === 0 && chosen === undefined ? findMessage(latest, value) : undefined;
    if (other !== undefined) throw new Error(`it has the fields of ${other}, not of ${message}; choose with --message`);
    const moved = originals.filter((bytes) => !isDeepStrictEqual(read(bytes), copy)).length;
    const problem = 'an earlier version, in which a name had another number or type';
    if (moved > 0 && moved === originals.length) throw new Error(`it comes from ${problem}; --as-is accepts that`);
    if (moved > 0)
      warn?.(`warning: a record of ${subject} may come from ${problem}; use --map-ids`, 'SB_IMPORT_SCHEMA_UNPROVED');
    if (accepted.size < maxShapes) accepted.add(shape);
  };
}

async function readOlderVersions(registry: Registry, subject: string): Promise<readonly ProtobufSchema[]> {
  // An older version may refer to a subject that the user may not read.
  const skipRefusal = (thrown: unknown): undefined => {
    if (!(thrown instanceof RefusedRequest || thrown instanceof SchemaError)) throw thrown;
  };
  const path = `${subjectPath(subject)}/versions`;
  const numbers = (await registry.find<readonly number[]>(path).catch(skipRefusal)) ?? [];
  const found = await Promise.all(
    numbers
      .slice(-maxVersions, -1)
      .map((number) => readRegistered((place) => registry.ask('GET', place), `${path}/${number}`).catch(skipRefusal)),
  );
  return found.flatMap((version) => (version?.schema.type === 'PROTOBUF' ? (version.schema as ProtobufSchema) : []));
}

function findMessage(schema: ProtobufSchema, value: unknown): string | undefined {
  for (let index = 1; ; index++) {
    const message = schema.messageAt([index]);
    if (message === undefined || encodeIfExact(schema, message, value) !== undefined) return message;
  }
}

/** @returns undefined unless decoding with this schema can have given the value */
function encodeIfExact(schema: ProtobufSchema, message: string, value: unknown): Uint8Array | undefined {
  return attempt(() => {
    const bytes = schema.encode(value, { message });
    return shapeOf(schema.decode(bytes, { message })) === shapeOf(value) ? bytes : undefined;
  });
}

/** The names at every depth, the names of enum values, and which other values are zero or empty. */
function shapeOf(value: unknown): string {
  if (isUint8Array(value)) return `${value.length > 0}`;
  if (Array.isArray(value)) return `[${[...new Set(value.map(shapeOf))].sort()}]`;
  if (typeof value === 'object' && value !== null)
    return `{${Object.entries(value)
      .map(([name, part]) => `${name}:${shapeOf(part)}`)
      .sort()}}`;
  return typeof value === 'string' && /^[A-Z][A-Z\d_]*$/.test(value)
    ? value
    : `${Boolean(value) || Number.isNaN(value)}`;
}

function attempt<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch (thrown) {
    if (thrown instanceof SchemaError) return undefined;
    throw thrown;
  }
}
