import { isDate, isError, isUint8Array } from '@streambus/runtime';
import { copyOrigin } from './added-fields.ts';
import { restoreObject } from './base64.ts';
import { exactDigitsOf, isObject, opaqueClasses, show } from './json.ts';
import type { Place } from './place.ts';
import { refuseData } from './schema-error.ts';

type Properties = Readonly<Record<string, unknown>>;

/** Whether the fields of a record can be read from a value with {@link readField}. */
export function isRecord(value: unknown, fields: readonly { readonly name: string }[]): value is Properties {
  if (!isObject(value) || exactDigitsOf(value) !== undefined) return false;
  if (isLiteral(value)) return true;
  if (isOpaque(value)) return false;
  return fields.length === 0 || !isSealed(value) || fields.some(({ name }) => readField(value, name) !== undefined);
}

/** Reads a field from a property or a getter, own or inherited, except for the members of `Object`. */
export function readField(record: Properties, name: string): unknown {
  if (Object.hasOwn(record, name)) return record[name];
  if (name in Object.prototype) return undefined;
  const value = record[name];
  return value === undefined || isGeneratedMessage(record) ? undefined : value;
}

/**
 * Returns the entries of a map or a JSON object: its own properties, as `JSON.stringify` reads them. An object that has
 * only getters is rejected, because nothing of it would remain.
 *
 * @returns undefined if the value does not keep its content in properties
 */
export function entriesOf(value: unknown): [string, unknown][] | undefined {
  if (!isObject(value) || exactDigitsOf(value) !== undefined) return undefined;
  if (isLiteral(value)) return Object.entries(value);
  if (isOpaque(value) || isError(value)) return undefined;
  const entries = Object.entries(value);
  if (entries.length > 0) return entries;
  const [lost] =
    inheritedMembers(value).find(
      ([name, member]) => typeof member.value !== 'function' && !Object.hasOwn(value, name),
    ) ?? [];
  if (lost !== undefined)
    refuseData(`the getter or inherited property ${show(lost)} of ${show(value)} would be lost; pass a plain object`);
  return isSealed(value) ? undefined : entries;
}

/** Rejects a value for which {@link entriesOf} has no result. */
export function refuseEntries(value: unknown): never {
  const isInstance = isObject(value) && !isLiteral(value) && !isUint8Array(value);
  return refuseData(`${show(value)} is not an object${isInstance ? ' with its entries as properties' : ''}`);
}

/**
 * Rejects what `JSON.stringify` would silently omit, or replace with something else.
 * @param given - has no cycle
 */
export function checkExpressible(given: unknown, place: Place): void {
  const value = toSerialized(given, place);
  if (typeof value === 'symbol' || (typeof value === 'number' && !Number.isFinite(value)))
    refuseData(`JSON cannot express ${show(value)}`);
  if (typeof value !== 'object' || value === null || exactDigitsOf(value) !== undefined) return;
  const entries = Array.isArray(value) ? value.entries() : entriesOf(value);
  for (const [key, part] of entries ?? refuseData(`JSON cannot express ${show(value)}`)) {
    place.push(key);
    checkExpressible(part, place);
    place.pop();
  }
}

/** Copies which fields a decoder has added, at every depth, from a value to the result of parsing its JSON. */
export function copyOriginToParsed(given: unknown, parsed: unknown, key = ''): void {
  if (typeof parsed !== 'object' || parsed === null) return;
  const value = toSerialized(given, [key]);
  if (typeof value !== 'object' || value === null) return;
  copyOrigin(value, parsed);
  for (const [name, part] of Object.entries(parsed)) copyOriginToParsed((value as Properties)[name], part, name);
}

/** Deeper than any value that can be encoded in practice, and shallow enough for the stack. */
const maxSnapshotDepth = 1000;

/**
 * Copies a value, so that it can be encoded after the caller has changed it. An instance with getters or `toJSON` is not
 * copied, because these may read private fields. Neither is anything that the encoders reject.
 */
export function snapshot(value: unknown, copies: Map<object, object> = new Map(), depth = 0): unknown {
  if (typeof value !== 'object' || value === null || depth > maxSnapshotDepth) return value;
  if (isDate(value)) return new Date(value);
  if (isUint8Array(value)) return restoreObject(value) === value ? new Uint8Array(value) : value;
  if (copies.has(value)) return copies.get(value);
  if (Array.isArray(value)) {
    const items: unknown[] = [];
    copies.set(value, items);
    for (const item of value) items.push(snapshot(item, copies, depth + 1));
    return items;
  }
  if (!hasOnlyProperties(value)) return value;
  const copy: object = Object.create(Object.getPrototypeOf(value));
  copies.set(value, copy);
  copyOrigin(value, copy);
  for (const name of Object.getOwnPropertyNames(value)) {
    const get = (): unknown => (value as Properties)[name];
    const isEnumerable = Object.prototype.propertyIsEnumerable.call(value, name);
    // Hidden properties are rarely fields, and may lead to large graphs of objects.
    Object.defineProperty(
      copy,
      name,
      isEnumerable ? { value: snapshot(get(), copies, depth + 1), enumerable: true } : { get },
    );
  }
  return copy;
}

function hasOnlyProperties(value: object): boolean {
  if (exactDigitsOf(value) !== undefined || 'toJSON' in value) return false;
  if (isLiteral(value)) return true;
  if (isOpaque(value) || Object.prototype.toString.call(value) !== '[object Object]') return false;
  return inheritedMembers(value).every(([, member]) => member.get === undefined);
}

/** Returns what `JSON.stringify` writes in place of a value. A `Buffer` stays, to be rejected like other bytes. */
function toSerialized(value: unknown, place: Place): unknown {
  if (typeof value !== 'object' || value === null || isUint8Array(value)) return value;
  if (isDate(value) && Number.isNaN(value.getTime())) refuseData('the date is invalid');
  if ('toJSON' in value && typeof value.toJSON === 'function') return value.toJSON(String(place.at(-1) ?? ''));
  return value instanceof Number || value instanceof String || value instanceof Boolean ? value.valueOf() : value;
}

function isLiteral(value: object): boolean {
  const prototype = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

/** Whether it is a collection or a built-in object, such as `Headers`, whose content is not in its properties. */
function isOpaque(value: object): boolean {
  if (ArrayBuffer.isView(value) || opaqueClasses.some((type) => value instanceof type)) return true;
  if (isError(value) || Object.keys(value).length > 0) return false;
  return Symbol.iterator in value || Object.prototype.toString.call(value) !== '[object Object]';
}

/** Whether an instance has methods or getters but no properties, so that its state, if any, is private. */
function isSealed(value: object): boolean {
  return Object.keys(value).length === 0 && !isGeneratedMessage(value) && inheritedMembers(value).length > 0;
}

/** The classes of protobufjs keep the defaults of unset fields in their prototype. */
function isGeneratedMessage(value: object): boolean {
  const type = value.constructor as { readonly encode?: unknown; readonly fromObject?: unknown } | undefined;
  return typeof type?.encode === 'function' && typeof type.fromObject === 'function';
}

/** Members are compared with those of `Object` by name, because each realm has its own `Object.prototype`. */
function inheritedMembers(value: object): [string, PropertyDescriptor][] {
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === null || prototype === Object.prototype) return [];
  const members = Object.entries(Object.getOwnPropertyDescriptors(prototype));
  return [...members.filter(([name]) => !(name in Object.prototype)), ...inheritedMembers(prototype)];
}
