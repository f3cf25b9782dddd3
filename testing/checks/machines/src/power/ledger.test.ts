import { expect, it } from 'vitest';
import { Ledger, type Value } from './ledger.ts';

function check(ledger: Ledger, found: Record<string, Value>): string[] {
  return ledger.check(new Map(Object.entries(found)));
}

function ledgerWithWriteInFlight(): Ledger {
  const ledger = new Ledger();
  ledger.acknowledge('key', 'older');
  ledger.acknowledge('key', 'old');
  ledger.attempt('key', 'new');
  return ledger;
}

it.each(['old', 'new'])('allows either outcome of a write in flight: %s', (value) => {
  expect(check(ledgerWithWriteInFlight(), { key: value })).toEqual([]);
});

it.each([{}, { key: 'older' }, { key: 'ne' }, { key: 'old', other: 'new' }])('reports %j', (found) => {
  expect(check(ledgerWithWriteInFlight(), found)).toHaveLength(1);
});

it('reports a value that was read once and is lost later', () => {
  const ledger = ledgerWithWriteInFlight();
  check(ledger, { key: 'new' });
  expect(check(ledger, { key: 'old' })).toHaveLength(1);
});

it('reports a deleted key that is back', () => {
  const ledger = ledgerWithWriteInFlight();
  ledger.acknowledge('key', null);
  expect(check(ledger, { key: 'old' })).toHaveLength(1);
});
