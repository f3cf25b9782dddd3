import type { Api, Field, Fields, ResponseInputOf } from '@streambus/kafka';
import { defaultOf } from '@streambus/kafka/broker';

type Values = Readonly<Record<string, unknown>>;

/**
 * Builds the response to a request of any API that fails as a whole, such as one from an unauthenticated client:
 * the error code is set for the response, and for each topic, partition or resource that the request names. All
 * other fields have their defaults.
 */
export function errorResponse(api: Api, request: object, code: number): ResponseInputOf<Api> {
  return failed(api.response, request as Values, code) as ResponseInputOf<Api>;
}

function failed(fields: Fields, request: Values, code: number): Values {
  const response: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(fields)) {
    const value = name === 'errorCode' ? code : fieldValue(name, field, request, code);
    if (value !== undefined) response[name] = value;
  }
  return response;
}

/** Returns undefined for the default of the field. */
function fieldValue(name: string, field: Field, request: Values, code: number): unknown {
  if (field.type === 'array') {
    const { items } = field;
    if (typeof items !== 'object' || !hasErrorCode(items)) return field.default === undefined ? [] : undefined;
    return listIn(request, name).map((item) => failed(items, asValues(items, item), code));
  }
  if (field.type === 'struct') return field.default === undefined ? failed(field.fields, {}, code) : undefined;
  if (Object.hasOwn(request, name)) return request[name];
  return field.default === undefined ? defaultOf(field) : undefined;
}

function hasErrorCode(fields: Fields): boolean {
  return Object.entries(fields).some(
    ([name, field]) =>
      name === 'errorCode' || (field.type === 'array' && typeof field.items === 'object' && hasErrorCode(field.items)),
  );
}

/** Returns the request items that a result list corresponds to: the list of the same name, or else the first list. */
function listIn(request: Values, name: string): readonly unknown[] {
  const list = request[name] ?? Object.values(request).find(Array.isArray);
  return Array.isArray(list) ? list : [];
}

/** A plain item, such as the name of a topic to delete, is the first field of its result. */
function asValues(fields: Fields, item: unknown): Values {
  if (typeof item === 'object' && item !== null) return item as Values;
  const first = Object.keys(fields).find((name) => name !== 'errorCode');
  return first === undefined ? {} : { [first]: item };
}
