import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { assertJsonValue } from './json-value.ts';

const shared = { id: 1 };
const circular: unknown[] = [];
circular.push({ parent: circular });
class Stack extends Array {}

it.each<[string, unknown]>([
  ['primitives', [null, true, 1e21, '\ud800']],
  ['negative zero', { change: Math.round(-0.2) }],
  ['an undefined property', { optional: undefined }],
  ['an object that occurs twice', [shared, shared]],
  ['an object without a prototype', Object.create(null)],
  ['values of another realm', runInNewContext('({ items: [{}] })')],
])('accepts %s', (_, value) => {
  expect(() => assertJsonValue(value)).not.toThrow();
});

it.each<[string, unknown]>([
  ['value is undefined', undefined],
  ['value[0] is undefined', new Array(1)],
  ['value.a[1] is -Infinity', { a: [1, Number.NEGATIVE_INFINITY] }],
  ['value.id is a bigint', { id: 1n }],
  ['value.at is an instance of Date', { at: new Date(0) }],
  ['value is an instance of Stack', new Stack()],
  ['value[0].parent is a circular reference', circular],
  ['value is an array with named properties', Object.assign([1], { total: 1 })],
  ['value[Symbol(s)] is a property with a symbol key', Object.assign([], { [Symbol('s')]: 1 })],
  ['value.toJSON is a function', Object.defineProperty({}, 'toJSON', { value: () => 1 })],
])('refuses with "%s"', (message, value) => {
  expect(() => assertJsonValue(value)).toThrow(`${message}, which JSON would alter`);
});
