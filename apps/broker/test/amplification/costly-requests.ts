import * as brokerApi from '@streambus/broker-api';
import * as kafka from '@streambus/kafka';
import { type Api, encodeRequest, type Field, type Fields, type PrimitiveType, versionsOf } from '@streambus/kafka';

/** The definitions of all APIs by key, whether or not clients may use them. */
export const definitions: ReadonlyMap<number, Api> = new Map(
  [kafka.apis, kafka, brokerApi]
    .flatMap((exported): unknown[] => Object.values(exported))
    .filter(
      (value): value is Api => typeof value === 'object' && value !== null && 'key' in value && 'request' in value,
    )
    .map((api) => [api.key, api]),
);

/** The name of the topic, group and transaction whose descriptions are large. */
export const heavy = 'heavy';

export interface Target {
  readonly topicId: string;
  /** The array elements that a request may have. */
  readonly maxElements: number;
  readonly maxRequestBytes: number;
  /** The content of each `records` field. */
  readonly batch: Uint8Array;
}

export interface CostlyRequest {
  readonly what: string;
  frame(): Uint8Array[];
}

/**
 * - `repeated`: an array names the heavy object again and again.
 * - `distinct`: its elements differ, so most of them fail.
 * - `long names`: the same, and all strings around it have the greatest length, for responses that quote them.
 * - `long group`: only the group's id has it, so that no check of another string ends the request early.
 * - `long items`: its elements have strings of the greatest length.
 * - `large`: a field of bytes fills the request.
 */
type Content = 'repeated' | 'distinct' | 'long names' | 'long group' | 'long items' | 'large';

interface Plan {
  readonly version: number;
  readonly target: Target;
  readonly content: Content;
  /** The names that lead from here to the filled field. Definitions share their fields, so only a path identifies one. */
  readonly path: readonly string[] | undefined;
  readonly groupId: string;
}

const longName = 'n'.repeat(32_000);
/** As the decoder counts it. */
const elementsOfLongName = longName.length / 128;

/** Values that let a request pass its first checks, and neither wait nor remove the broker. */
const usefulValues: Readonly<Record<string, unknown>> = {
  acks: -1,
  timeoutMs: 1000,
  maxWaitMs: 0,
  maxBytes: 2 ** 31 - 1,
  partitionMaxBytes: 2 ** 31 - 1,
  replicaId: -1,
  brokerId: 99,
  voterId: 99,
  host: '127.0.0.1',
  currentLeaderEpoch: -1,
  sessionTimeoutMs: 6000,
  rebalanceTimeoutMs: 100,
  limit: 1000,
  responsePartitionLimit: 2 ** 31 - 1,
  resourceType: 2,
  numPartitions: 1,
  replicationFactor: 1,
  generationIdOrMemberEpoch: -1,
  resourceTypeFilter: 1,
  patternTypeFilter: 1,
  operation: 1,
  permissionType: 1,
  resourceNameFilter: null,
  principalFilter: null,
  hostFilter: null,
};

/** The costly requests of an API in its latest version, for each of its arrays and fields of bytes. */
export function costlyRequests(api: Api, target: Target): CostlyRequest[] {
  const version = versionsOf(api).maxServedVersion;
  const groupId = `${heavy}${/^(Consumer|Share)|Share(?=Group)/.exec(api.name)?.[0] ?? ''}`;
  const request = (path: string | undefined, content: Content): CostlyRequest => ({
    what: `${api.name} ${path ?? 'itself'} (${content})`,
    frame() {
      const body = struct(api.request, { version, target, content, path: path?.split('.'), groupId }, undefined);
      return encodeRequest(api, version, { correlationId: 1, clientId: 'amplification' }, body as never);
    },
  });
  const filled = [...fieldsBelow(api.request, version)].flatMap(([path, field]) =>
    contentsOf(field, version, 'groupId' in api.request).map((content) => request(path, content)),
  );
  return [...filled, request(undefined, 'repeated'), request(undefined, 'long names')];
}

function contentsOf(field: Field, version: number, hasGroup: boolean): Content[] {
  if (field.type === 'bytes' || field.type === 'records') return ['large'];
  if (field.type !== 'array') return [];
  const types = typeof field.items === 'string' ? [field.items] : present(field.items, version).map(([, f]) => f.type);
  const contents: Content[] = ['repeated', 'distinct', types.includes('string') ? 'long items' : 'long names'];
  return hasGroup ? [...contents, 'long group'] : contents;
}

const presentFields = new Map<Fields, [string, Field][][]>();

/** The fields of a version. They are cached, because each element asks for them. */
function present(fields: Fields, version: number): [string, Field][] {
  const versions = presentFields.get(fields) ?? [];
  presentFields.set(fields, versions);
  versions[version] ??= Object.entries(fields).filter(([, field]) => {
    const [first = 0, last = first] = field.versions.replace('+', '-Infinity').split('-').map(Number);
    return first <= version && version <= last;
  });
  return versions[version];
}

function innerFields(field: Field): Fields {
  if (field.type === 'struct') return field.fields;
  return field.type === 'array' && typeof field.items === 'object' ? field.items : {};
}

function* fieldsBelow(fields: Fields, version: number, prefix = ''): Generator<[string, Field]> {
  for (const [name, field] of present(fields, version)) {
    yield [prefix + name, field];
    yield* fieldsBelow(innerFields(field), version, `${prefix}${name}.`);
  }
}

/** @param index - of the element of the filled array; undefined outside of it */
function struct(fields: Fields, plan: Plan, index: number | undefined): object {
  let isNamed = false;
  const beside: Plan = { ...plan, content: index === undefined ? plan.content : 'distinct', path: undefined };
  const values = present(fields, plan.version).map(([name, field], position) => {
    // The first field and the first string identify an element.
    const identifies = position === 0 || (field.type === 'string' && !isNamed);
    isNamed ||= field.type === 'string';
    const inner = name === plan.path?.[0] ? { ...plan, path: plan.path.slice(1) } : beside;
    if (field.type === 'array') return [name, array(name, field, inner)];
    if (field.type === 'struct') return [name, struct(field.fields, inner, undefined)];
    if (inner.path?.length === 0) return [name, new Uint8Array(plan.target.maxRequestBytes - 4096)];
    return [name, primitive(name, field.type, plan, index === undefined || identifies ? index : 0)];
  });
  return Object.fromEntries(values);
}

function array(name: string, field: Field & { type: 'array' }, plan: Plan): unknown[] | null {
  const { items } = field;
  const item = (index?: number) =>
    typeof items === 'string' ? primitive(name, items, plan, index) : struct(items, plan, index);
  if (plan.path?.length === 0) {
    const inner = [...fieldsBelow(innerFields(field), plan.version)].map(([, { type }]) => type);
    const count = (type: string): number => inner.filter((each) => each === type).length;
    const long = plan.content === 'long items' ? elementsOfLongName * Math.max(1, count('string')) : 0;
    const length = Math.floor((plan.target.maxElements - 10_000) / (1 + count('array') + long));
    if (plan.content === 'repeated') return Array(length).fill(item(0));
    return Array.from({ length }, (_, index) => item(index + 1));
  }
  const leadsThere = plan.path !== undefined;
  if (!leadsThere && /^(acknowledgementBatches|forgottenTopicsData|heldOffsets|assignments)$/.test(name)) return [];
  // Null asks for everything.
  return field.nullable !== undefined && !leadsThere ? null : [item()];
}

/** @param index - 0 names the heavy object */
function primitive(name: string, type: PrimitiveType, { content, target, groupId }: Plan, index?: number): unknown {
  if (name in usefulValues) return usefulValues[name];
  if (type === 'boolean') return name.startsWith('include');
  if (type === 'bytes') return new Uint8Array(1);
  if (type === 'records') return target.batch;
  if (type === 'uuid') return index ? `00000000-0000-4000-8000-${String(index).padStart(12, '0')}` : target.topicId;
  if (type !== 'string') return (index ?? 0) % ({ int8: 128, int16: 32_768 }[type as string] ?? 2 ** 31);
  if (content === (index === undefined ? 'long names' : 'long items')) return `${index ?? ''}${longName}`;
  if (name === 'groupId' && content === 'long group' && index === undefined) return longName;
  if (index) return `unknown-${index}`;
  return name.startsWith('group') ? groupId : heavy;
}
