import { type Api, type Field, type Fields, zeroUuid } from '@streambus/kafka';
import { isList, isObject, type Json, type JsonObject } from './json.ts';
import { batchesFromJson, batchesToJson } from './records-json.ts';

/** A message as the codecs of `@streambus/kafka` take and give it. */
export type Message = Record<string, unknown>;

/** A request from its JSON form. @throws Error for a field that the API does not have */
export async function requestFromJson(api: Api, body: Json): Promise<Message> {
  if (!isObject(body)) throw new Error(`the body of ${api.name} is not an object`);
  return structFromJson(api.request, body, api.name);
}

async function structFromJson(fields: Fields, body: JsonObject, where: string): Promise<Message> {
  const message: Message = {};
  for (const [name, value] of Object.entries(body)) {
    const field = fields[name];
    if (field === undefined) throw new Error(`${where} has no field ${name}`);
    message[name] = await fieldFromJson(field, value, `${where}.${name}`);
  }
  return message;
}

async function fieldFromJson(field: Field, value: Json, where: string): Promise<unknown> {
  if (value === null) return null;
  if (field.type === 'struct') return structFromJson(field.fields, isObject(value) ? value : {}, where);
  if (field.type !== 'array') return leafFromJson(field.type, value);
  const { items } = field;
  const list = isList(value) ? value : [];
  if (typeof items === 'string') return Promise.all(list.map((item) => leafFromJson(items, item)));
  return Promise.all(list.map((item) => structFromJson(items, isObject(item) ? item : {}, where)));
}

async function leafFromJson(type: string, value: Json): Promise<unknown> {
  if (type === 'records' && isList(value)) return batchesFromJson(value);
  if (type === 'records' || type === 'bytes') return Buffer.from(String(value), 'base64');
  return type === 'uuid' ? uuidFromText(String(value)) : value;
}

/** A response in its JSON form, with the fields that its version has. */
export async function responseToJson(api: Api, version: number, response: Message): Promise<Json> {
  return structToJson(api.response, version, response);
}

async function structToJson(fields: Fields, version: number, message: Message): Promise<Json> {
  const shown: Record<string, Json> = {};
  for (const [name, field] of Object.entries(fields)) {
    if (!includes(field.versions, version)) continue;
    const value = await fieldToJson(field, version, message[name]);
    // A tagged field travels only where it differs from its default.
    if (includes(field.tagged, version) && JSON.stringify(value) === (await defaultText(field, version))) continue;
    shown[name] = value;
  }
  return shown;
}

async function fieldToJson(field: Field, version: number, value: unknown): Promise<Json> {
  if (field.type === 'records') return batchesToJson(value as Uint8Array | null);
  if (value === null || value === undefined) return null;
  if (field.type === 'struct') return structToJson(field.fields, version, value as Message);
  if (field.type !== 'array') return leafToJson(field.type, value);
  const { items } = field;
  const list = value as readonly unknown[];
  if (typeof items === 'string') return list.map((item) => leafToJson(items, item));
  return Promise.all(list.map((item) => structToJson(items, version, item as Message)));
}

function leafToJson(type: string, value: unknown): Json {
  if (type === 'uuid') return uuidToText(String(value));
  if (type === 'bytes') return Buffer.from(value as Uint8Array).toString('base64');
  return value as Json;
}

async function defaultText(field: Field, version: number): Promise<string> {
  if (field.type === 'array') return field.default === null ? 'null' : '[]';
  if (field.type === 'struct') {
    const entries = Object.entries(field.fields).filter(([, inner]) => includes(inner.versions, version));
    const texts = await Promise.all(
      entries.map(async ([name, inner]) => `${JSON.stringify(name)}:${await defaultText(inner, version)}`),
    );
    return `{${texts.join(',')}}`;
  }
  if (field.default !== undefined) return JSON.stringify(field.default);
  if (field.type === 'uuid') return JSON.stringify(uuidToText(zeroUuid));
  if (field.type === 'string' || field.type === 'bytes') return '""';
  return field.type === 'boolean' ? 'false' : '0';
}

/** Whether a version lies in a range such as `3`, `3+` or `0-7`. */
export function includes(range: string | undefined, version: number): boolean {
  const match = /^(\d+)(\+|-(\d+))?$/.exec(range ?? '');
  if (match === null) return false;
  const [, first, rest, last] = match;
  if (rest === undefined) return version === Number(first);
  return version >= Number(first) && (last === undefined || version <= Number(last));
}

/** Kafka writes a UUID as 22 characters of base64 for URLs. */
function uuidToText(uuid: string): string {
  return Buffer.from(uuid.replaceAll('-', ''), 'hex').toString('base64url');
}

function uuidFromText(text: string): string {
  const hex = Buffer.from(text, 'base64url').toString('hex');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}
