import { isDeepStrictEqual } from 'node:util';
import { openFrame, ProtobufSchema, readFrame, type Schema, SchemaError, type SchemaFrame } from '@streambus/schemas';
import { readRegistered } from '@streambus/schemas/registry';
import type { RecordContent } from '../../records/record.ts';
import { schemaHeaderOf } from '../../records/schema-header.ts';
import { subjectPath } from './registered-versions.ts';
import { RefusedRequest, type RegistryClient, schemaPath } from './registry-client.ts';

/** The first imported key or value with a schema id. */
export interface IdSample {
  readonly part: 'key' | 'value';
  readonly record: RecordContent;
  readonly frame: SchemaFrame;
  /** The topics that the record comes from: that of the export, and the source of a dead letter. */
  readonly topics: readonly string[];
  /** Whether the bytes alone suggest a schema. Other binary data can begin with a zero too. */
  readonly isLikely: boolean;
}

/** Further ids are not checked. Unlikely ids have a limit of their own, so that they displace no others. */
const maxIds = 1000;
/** A record is compared with this many of the latest versions of its subject. */
const maxVersions = 20;
const maxLikelyId = 2 ** 24;
/** The size of a 64-bit integer, which is a common key. */
const longBytes = 8;

/** Collects one record for each schema id in the keys or the values of an import. */
export class IdSampler {
  /** Whether likely ids were left out. */
  isIncomplete = false;
  readonly #part: IdSample['part'];
  readonly #likely = new Set<string>();
  readonly #unlikely = new Set<string>();
  readonly #samples: IdSample[] = [];
  /** The number of records with an id, minus the number of those without. */
  #balance = 0;

  constructor(part: IdSample['part']) {
    this.#part = part;
  }

  get hasSamples(): boolean {
    return this.#samples.length > 0;
  }

  add(record: RecordContent): void {
    const part = this.#part;
    const bytes = record[part];
    if (bytes === null) return;
    const frame = readFrame(bytes, schemaHeaderOf(record, part));
    this.#balance += frame === undefined ? -1 : 1;
    // A GUID is derived from the schema, so it means the same in every registry.
    if (typeof frame?.id !== 'number' || frame.id <= 0) return;
    const source = record.headers.findLast(([name]) => name.toString() === '__dlq.errors.topic')?.[1]?.toString();
    const topics = [record.origin?.topic, source].filter((topic) => topic !== undefined);
    const isLikely = record.origin !== undefined && frame.id < maxLikelyId && bytes.length !== longBytes;
    const [seen, kind] = [isLikely ? this.#likely : this.#unlikely, `${frame.id} ${topics.join()}`];
    if (seen.has(kind)) return;
    if (seen.size < maxIds) {
      seen.add(kind);
      this.#samples.push({ part, record, frame, topics, isLikely });
    } else if (isLikely) this.isIncomplete = true;
  }

  takeSamples(): readonly IdSample[] {
    return this.#samples.splice(0).map((sample) => ({ ...sample, isLikely: sample.isLikely && this.#balance > 0 }));
  }
}

export interface IdProblem {
  /**
   * - `misread`: the topic has a subject, and readers would decode the record with the schema of another one.
   * - `doubtful`: the id does not fit the topic or the record.
   * - `ambiguous`: it fits both, but may have meant another version in the source.
   */
  readonly kind: 'misread' | 'doubtful' | 'ambiguous';
  /** Continues "the schema id 7 …". */
  readonly text: string;
}

type Registry = Pick<RegistryClient, 'ask' | 'find'>;

/** Finds out what the schema ids of imported records mean in the target's registry. */
export class IdChecker {
  readonly #topic: string;
  readonly #context: string | undefined;
  /** The subject that each name stands for, which differs for an alias. */
  readonly #subjects = new Map<string, string | RefusedRequest | undefined>();
  readonly #versions = new Map<string, ReadonlyMap<number, Schema>>();

  /** @param context - that of the target topic's ids, such as `:.staging:` */
  constructor(topic: string, context: string | undefined) {
    this.#topic = topic;
    this.#context = context;
  }

  /** @throws RefusedRequest or CliError if the registry does not tell */
  async check(registry: Registry, sample: IdSample): Promise<IdProblem | undefined> {
    const { part, frame, isLikely } = sample;
    const topics = [...new Set([...sample.topics, this.#topic])].map((topic) => `${this.#context ?? ''}${topic}`);
    const names = topics.map((topic) => `${topic}-${part}`);
    const found = await Promise.all(names.map((name) => this.#findSubject(registry, name)));
    const subjects = found.filter((subject) => typeof subject === 'string');
    if (subjects.length === 0 && (sample.record.origin === undefined || Number(frame.id) >= maxLikelyId))
      return undefined;
    const isOwn = (owner: string): boolean => subjects.includes(owner) || names.includes(owner);
    // An alias can lead into another context, which has its own ids.
    const scopes = new Set([...subjects.map((subject) => /^:\.[^:]*:/.exec(subject)?.[0]), this.#context]);
    let owners: readonly string[] | undefined;
    for (const scope of scopes) {
      owners = await listOwners(registry, frame, scope);
      const own = owners?.find(isOwn);
      if (own !== undefined) return this.#checkVersion(registry, own, await readSchema(registry, frame, scope), frame);
    }
    const isExpected = isLikely || subjects.length > 0;
    if (owners === undefined)
      return isExpected ? { kind: 'doubtful', text: 'is not registered, and may get another meaning' } : undefined;
    // The id may belong to a subject that the user cannot see.
    const refusal = found.find((subject) => subject instanceof RefusedRequest);
    if (refusal !== undefined && owners.length === 0) throw refusal;
    const type =
      owners.length === 0 ? undefined : tryDecode(await readSchema(registry, frame, this.#context), frame)?.type;
    // These are the subjects of TopicRecordNameStrategy.
    if (type === undefined ? !isExpected : topics.some((topic) => owners.includes(`${topic}-${type}`)))
      return undefined;
    const text = `belongs to ${owners[0] ?? 'another subject'}, and not to ${subjects[0] ?? names[0]}`;
    return { kind: subjects.length > 0 ? 'misread' : 'doubtful', text };
  }

  async #checkVersion(
    registry: Registry,
    subject: string,
    schema: Schema,
    frame: SchemaFrame,
  ): Promise<IdProblem | undefined> {
    const own = tryDecode(schema, frame);
    if (own === undefined)
      return { kind: 'doubtful', text: `is a version of ${subject} that the record does not match` };
    // JSON has the same value with every schema.
    if (schema.type === 'JSON') return undefined;
    const versions = this.#versions.get(subject) ?? (await readVersions(registry, subject));
    this.#versions.set(subject, versions);
    for (const [version, other] of versions) {
      if (readsOtherFields(tryDecode(other, frame), own))
        return {
          kind: 'ambiguous',
          text: `may mean another version than in the source: version ${version} of ${subject} reads other fields from the record`,
        };
    }
    return undefined;
  }

  async #findSubject(registry: Registry, name: string): Promise<string | RefusedRequest | undefined> {
    if (this.#subjects.has(name)) return this.#subjects.get(name);
    const found = await registry
      .find<{ readonly subject?: string }>(`${subjectPath(name)}/versions/latest?deleted=true`)
      .then(
        (latest) => latest && (latest.subject ?? name),
        (thrown: unknown) => {
          if (thrown instanceof RefusedRequest && String(thrown.code).startsWith('403')) return thrown;
          throw thrown;
        },
      );
    this.#subjects.set(name, found);
    return found;
  }
}

/** @returns undefined if the id is not registered */
function listOwners(
  registry: Registry,
  { id }: SchemaFrame,
  context: string | undefined,
): Promise<readonly string[] | undefined> {
  const scope = context === undefined ? '' : `&subject=${encodeURIComponent(context)}`;
  return registry.find(`/schemas/ids/${id}/subjects?deleted=true${scope}`);
}

async function readSchema(registry: Registry, { id }: SchemaFrame, context: string | undefined): Promise<Schema> {
  return (await readRegistered((path) => registry.ask('GET', path), schemaPath(id, context), context)).schema;
}

async function readVersions(registry: Registry, subject: string): Promise<ReadonlyMap<number, Schema>> {
  const path = `${subjectPath(subject)}/versions`;
  const schemas = new Map<number, Schema>();
  for (const version of (await registry.find<readonly number[]>(path))?.slice(-maxVersions) ?? [])
    schemas.set(version, (await readRegistered((place) => registry.ask('GET', place), `${path}/${version}`)).schema);
  return schemas;
}

interface Decoded {
  readonly type: string;
  readonly value: unknown;
  /** Protobuf: the size of the fields that the schema knows. */
  readonly knownBytes: number | undefined;
}

function readsOtherFields(other: Decoded | undefined, own: Decoded): boolean {
  if (other === undefined) return false;
  if (other.knownBytes === undefined || own.knownBytes === undefined) return !isDeepStrictEqual(other.value, own.value);
  // Protobuf is read by field number, so other names and defaults change nothing.
  return other.knownBytes > own.knownBytes;
}

/** @returns undefined if the record does not match the schema */
function tryDecode(schema: Schema, frame: SchemaFrame): Decoded | undefined {
  try {
    const record = openFrame(schema, frame);
    record.validate();
    const [type, value] = [record.typeName, record.decode()];
    const knownBytes = schema instanceof ProtobufSchema ? schema.encode(value, { message: type }).length : undefined;
    return { type, value, knownBytes };
  } catch (thrown) {
    if (thrown instanceof SchemaError) return undefined;
    throw thrown;
  }
}
