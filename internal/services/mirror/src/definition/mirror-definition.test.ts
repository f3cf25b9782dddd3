import { expect, it } from 'vitest';
import { secretsProblem } from './mirror-definition.ts';

const settings = (values: Readonly<Record<string, string>>) => new Map(Object.entries(values));
const stored = settings({ 'bootstrap.servers': 'a:9092', tls: 'true', 'sasl.user': 'u', 'sasl.password': 'secret' });

it.each([{ 'bootstrap.servers': 'b:9092' }, { tls: '' }, { 'tls.ca': 'another' }, { 'sasl.mechanism': 'PLAIN' }])(
  'requires the password again for %o',
  (change) => {
    expect(secretsProblem(stored, settings(change))).toContain('give the credentials again');
    expect(secretsProblem(stored, settings({ ...change, 'sasl.password': 'given' }))).toBeUndefined();
  },
);

it('keeps the password while the connection stays the same', () => {
  expect(secretsProblem(stored, settings({ 'bootstrap.servers': 'a:9092', topics: '*' }))).toBeUndefined();
});
