import { expect, it } from 'vitest';
import { diagnose, findMissing } from './readiness.ts';

const ready = { waitsFor: null, brokers: [{ id: 1, status: 'active' }], offline: 0, underReplicated: 0 };

it('misses nothing in a healthy cluster', () => {
  expect(findMissing(ready)).toEqual([]);
});

it.each([
  ['broker 3 has never joined', { brokers: [...ready.brokers, { id: 3, status: 'unknown' }] }],
  ['broker 1 is draining', { brokers: [{ id: 1, status: 'draining' }] }],
  ['no controller', { waitsFor: '' }],
  ['without a leader', { offline: 1 }],
  ['not in sync', { underReplicated: 1 }],
])('names what is missing: %s', (reason, change) => {
  expect(findMissing({ ...ready, ...change })).toEqual([expect.stringContaining(reason)]);
});

it.each([
  [['wrongCredentials', 'wrongCredentials', 'wrongCredentials'], [/password is wrong/]],
  [
    ['wrongCredentials', 'wrongCredentials', 'timeout'],
    [/even the right password/, /^c listens.*peer ports/],
  ],
  [['wrongCredentials', 'wrongCredentials', 'unreachable'], [/even the right password/]],
  [['wrongCredentials'], [/even the right password/]],
  [['unreachable', 'unreachable', 'unreachable'], [/^no broker serves this computer$/]],
] as const)('tells a wrong password from a missing founder: %j', (problems, lines) => {
  const addresses = ['a', 'b', 'c'].slice(0, problems.length);
  expect(diagnose(addresses, problems)).toEqual(lines.map((line) => expect.stringMatching(line)));
});
