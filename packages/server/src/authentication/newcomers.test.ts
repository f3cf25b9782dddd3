import { PacedCalls } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { type Newcomer, Newcomers } from './newcomers.ts';

function bench(maxLogins: number) {
  const clock = createManualClock();
  const newcomers = new Newcomers({ maxLogins, maxLoginMs: 10_000 }, clock, new PacedCalls(clock, 100));
  const refused: string[] = [];
  const responding = new Set<string>();
  const add = (name: string, host: string): Newcomer | undefined => {
    const newcomer = {
      host,
      isResponding: () => responding.has(name),
      refuse: (reason: string) => void refused.push(`${name}: ${reason}`),
    };
    return newcomers.add(newcomer) ? newcomer : undefined;
  };
  return { clock, newcomers, refused, answering: responding, add };
}

it('replaces the oldest newcomer of the address that has most, or of its own', () => {
  const { refused, add } = bench(3);
  for (const [name, host] of ['a1', 'b1', 'b2', 'c1', 'b3'].map((each) => [each, each.charAt(0)] as const)) {
    expect(add(name, host)).toBeDefined();
  }
  expect(refused).toEqual(['b1: max_logins', 'b2: max_logins']);
});

it('keeps clients that wait for the server, and refuses another one of their address', () => {
  const { refused, answering: responding, add } = bench(2);
  for (const name of ['a1', 'a2']) {
    add(name, 'a');
    responding.add(name);
  }
  expect(add('a3', 'a')).toBeUndefined();
  expect(refused).toEqual([]);
  expect(add('b1', 'b')).toBeDefined();
  expect(refused).toEqual(['a2: max_logins']);
});

it('gives each client a limited time, which does not pass while the server works', async () => {
  const { clock, newcomers, refused, answering: responding, add } = bench(9);
  for (const name of ['silent', 'busy', 'slow']) add(name, 'a');
  responding.add('busy');
  const known = add('quick', 'a');
  if (known !== undefined) newcomers.delete(known);
  await clock.advance(9_000);
  expect(refused).toEqual([]);
  await clock.advance(2_000);
  expect(refused).toEqual(['silent: login_timeout', 'slow: login_timeout']);
  responding.clear();
  await clock.advance(1_000);
  expect(refused.at(-1)).toBe('busy: login_timeout');
});
