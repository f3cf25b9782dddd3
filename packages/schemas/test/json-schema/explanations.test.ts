import { expect, it } from 'vitest';
import { checkCompatibility, parseSchema } from '../../src/index.ts';

function firstProblem(old: object, next: object) {
  const parse = (schema: object) => parseSchema('JSON', JSON.stringify(schema));
  return checkCompatibility('BACKWARD', parse(next), [parse(old)])[0];
}

const object = (properties: object, rest = {}) => ({ type: 'object', properties, ...rest });
const [string, integer] = [{ type: 'string' }, { type: 'integer' }];
const closed = { additionalProperties: false };

it('names the change inside nested unions', () => {
  const event = (id: object) => ({
    anyOf: [string, object({ user: { anyOf: [{ type: 'null' }, object({ id })] }, level: string }), { type: 'array' }],
  });
  expect(firstProblem(event(string), event(integer))).toMatchObject({
    code: 'anyOf',
    message: expect.stringContaining(
      'the closest one differs at user.id: the new schema allows integer, the old schema allows string',
    ),
  });
});

it('takes the option with the same properties as the closest', () => {
  const payment = (limit: object) => ({ anyOf: [object({ iban: integer }, closed), object({ card: limit }, closed)] });
  expect(firstProblem(payment(string), payment({ ...string, maxLength: 4 }))?.message).toContain('at card: maxLength');
});

it('names additionalProperties as the reason why a property cannot be added or removed', () => {
  expect(firstProblem(object({}), object({ note: string }))).toMatchObject({
    code: 'type',
    path: 'note',
    message:
      'the new schema allows string, the old schema allows any type, because the old schema does not list the property and lacks "additionalProperties": false',
  });
  expect(firstProblem(object({ note: string }, closed), object({}, closed))?.message).toContain(
    'because it does not list the property and has "additionalProperties": false',
  );
  expect(firstProblem(object({ note: {} }), object({ note: string }))?.message).not.toContain('additionalProperties');
});
