import { type Api, apiList, type Field, type Fields, type PrimitiveType, type RequestInputOf } from '@streambus/kafka';
import { servedVersions, useBroker } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';

const extremes = [2 ** 53, 2 ** 63, -(2 ** 63)];

/** One of everything, with the same number in every int64. */
function filled(fields: Fields, version: number, number: number): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, valueFor(field, version, number)]));
}

function valueFor(field: Field, version: number, number: number): unknown {
  if (field.type === 'struct') return filled(field.fields, version, number);
  if (field.type !== 'array') return primitive(field.type, number);
  const { items } = field;
  return [typeof items === 'string' ? primitive(items, number) : filled(items, version, number)];
}

function primitive(type: PrimitiveType, number: number): unknown {
  if (type === 'int64') return number;
  if (type === 'boolean') return false;
  if (type === 'string') return 'numbers';
  if (type === 'uuid') return '00000000-0000-0000-0000-000000000000';
  return type === 'bytes' || type === 'records' ? new Uint8Array() : 1;
}

function hasInt64(fields: Fields): boolean {
  return Object.values(fields).some((field) => {
    if (field.type === 'struct') return hasInt64(field.fields);
    if (field.type === 'array')
      return typeof field.items === 'string' ? field.items === 'int64' : hasInt64(field.items);
    return field.type === 'int64';
  });
}

describe('numbers that JavaScript does not hold exactly', () => {
  const test = useBroker();
  const apis = apiList.filter(({ request }) => hasInt64(request)).map((api): [string, Api] => [api.name, api]);

  it.each(apis)('get a response in every 64-bit field of %s', async (_, api) => {
    const client = await test.connect();
    for (const version of servedVersions(api)) {
      for (const number of extremes) {
        const request = filled(api.request, version, number) as RequestInputOf<Api>;
        expect(await client.call(api, version, request)).toBeDefined();
      }
    }
  });
});
