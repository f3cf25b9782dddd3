import { expect, it } from 'vitest';
import { checkCompatibility, parseSchema } from '../../src/index.ts';

const parse = (json: object) =>
  parseSchema('JSON', JSON.stringify({ $schema: 'https://json-schema.org/draft/2020-12/schema', ...json }));

it("a strict check does not rely on the static target of the writer's $dynamicRef", () => {
  const base = {
    $id: 'base',
    type: 'object',
    unevaluatedProperties: false,
    $dynamicRef: '#x',
    $defs: { x: { $dynamicAnchor: 'x' } },
  };
  const old = {
    $id: 'https://example.com/d',
    $ref: 'base',
    $defs: { base, more: { $dynamicAnchor: 'x', properties: { bar: {} } } },
  };
  const check = (next: object) => checkCompatibility('BACKWARD', parse(next), [parse(old)], { strict: true });
  expect(check({ type: 'object', additionalProperties: false })).toHaveLength(1);
  expect(check({ ...old, title: 'Same' })).toEqual([]);
  expect(check({})).toEqual([]);
});
