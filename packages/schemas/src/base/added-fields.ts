import { warnOnce } from '@streambus/runtime';
import { hashContent } from './content-hash.ts';

/**
 * A field that decoders add to values because only the writer's version has it. A copy of a value keeps nothing but its
 * content, so the field is recognized there by its name together with a value that was decoded for it.
 */
export interface AddedField {
  /** Hashes of the decoded values, in two generations. */
  recent: Set<number>;
  older: Set<number>;
  hasForgotten: boolean;
  /** The fields of the readers' versions. Once values have been forgotten, one of these has to do as evidence. */
  readonly siblings: Set<string>;
}

interface Decoded {
  readonly byName: Map<string, AddedField>;
  /** The added fields of the objects that decoders have returned, whose content may have changed since. */
  readonly byHolder: WeakMap<object, readonly string[]>;
}

/** All installed copies of the package share the state, because one may encode what another has decoded. */
const stateKey = Symbol.for('streambus.addedFields.v1');
const shared = globalThis as { [stateKey]?: Decoded };

/** Further fields are not recognized in copies. */
const maxAddedFields = 10_000;
const valuesPerGeneration = 16_384;

export function declareAddedField(name: string, siblings: Iterable<string>): AddedField {
  shared[stateKey] ??= { byName: new Map(), byHolder: new WeakMap() };
  const { byName } = shared[stateKey];
  const field = byName.get(name) ?? { recent: new Set(), older: new Set(), hasForgotten: false, siblings: new Set() };
  if (byName.size < maxAddedFields) byName.set(name, field);
  for (const sibling of siblings) if (sibling !== name) field.siblings.add(sibling);
  return field;
}

export function rememberAddedField(holder: object, name: string, field: AddedField): void {
  const byHolder = shared[stateKey]?.byHolder;
  byHolder?.set(holder, [...(byHolder.get(holder) ?? []), name]);
  field.recent.add(hashContent(Reflect.get(holder, name)));
  if (field.recent.size < valuesPerGeneration) return;
  field.hasForgotten = field.older.size > 0;
  field.older = field.recent;
  field.recent = new Set();
}

/** Lets an internal copy count as the object that a decoder has returned. */
export function copyOrigin(source: object, target: object): void {
  const byHolder = shared[stateKey]?.byHolder;
  const names = byHolder?.get(source);
  if (names !== undefined) byHolder?.set(target, names);
}

export function isAddedField(holder: object, name: string): boolean {
  if (shared[stateKey]?.byHolder.get(holder)?.includes(name)) return true;
  const field = shared[stateKey]?.byName.get(name);
  if (field === undefined) return false;
  const hash = hashContent(Reflect.get(holder, name));
  if (field.recent.has(hash) || field.older.has(hash)) return true;
  return field.hasForgotten && Object.keys(holder).some((key) => field.siblings.has(key));
}

let onOmitted: (name: string) => void = warnOfOmission;

/** Whether an encoder omits a field that its schema does not allow, instead of refusing it. Reports it if so. */
export function omitsAddedField(holder: object, name: string): boolean {
  if (!isAddedField(holder, name)) return false;
  onOmitted(name);
  return true;
}

export interface Encoded {
  readonly bytes: Uint8Array;
  readonly omitted: readonly string[];
}

/** Lists the fields that an encoder omits, without warning of them. */
export function collectOmissions(encode: () => Uint8Array): Encoded {
  const omitted: string[] = [];
  const outer = onOmitted;
  onOmitted = (name) => omitted.push(name);
  try {
    return { bytes: encode(), omitted };
  } finally {
    onOmitted = outer;
  }
}

export function warnOfOmission(name: string): void {
  warnOnce(
    `the field "${name}" was decoded from another Protobuf version and is not encoded, because the schema does not have it; see protobufFields of fromSubject`,
    'SB_PROTOBUF_FIELD_OMITTED',
  );
}
