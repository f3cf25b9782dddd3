import { expect, it } from 'vitest';
import { parseJaas } from './jaas.ts';

const parse = (text: string) => {
  const entry = parseJaas(text);
  return entry && { module: entry.module, ...Object.fromEntries(entry.options) };
};

it('parses a login module with its options', () => {
  expect(
    parse('org.apache.kafka.common.security.scram.ScramLoginModule required username="alice" password="a;b=c d";'),
  ).toEqual({ module: 'ScramLoginModule', username: 'alice', password: 'a;b=c d' });
  expect(
    parse(`PlainLoginModule REQUIRED\n  username='a"b' // the user\n  password = "x\\"y\\\\z" /* secret */ ;\n`),
  ).toEqual({
    module: 'PlainLoginModule',
    username: 'a"b',
    password: 'x"y\\z',
  });
  expect(parse('OAuthBearerLoginModule required;')).toEqual({ module: 'OAuthBearerLoginModule' });
});

it.each([
  ['no semicolon', 'PlainLoginModule required username="a"'],
  ['no control flag', 'PlainLoginModule username="a";'],
  ['an open quote', 'PlainLoginModule required username="a;'],
  ['several modules', 'A required; B required;'],
  ['nothing', ''],
])('refuses %s', (_case, text) => {
  expect(parseJaas(text)).toBeUndefined();
});
