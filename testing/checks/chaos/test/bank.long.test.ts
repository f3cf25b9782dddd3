import { makeTemporaryDirectory, startBrokerProcess } from '@streambus-testing/harness';
import { expect, it, vi } from 'vitest';
import { BankSubject } from '../src/bank/bank-subject.ts';
import { cuttable, durationMsOf, expectNoFindings, faults, kind, seed } from './support/runs.ts';

vi.setConfig({ testTimeout: 900_000 });
const durationMs = durationMsOf(20);

it.each([
  { areMembers: false, tellers: 'tellers that own their orders' },
  { areMembers: true, tellers: 'tellers in a group' },
])(`the balances of a bank with $tellers add up under ${faults}`, async ({ areMembers }) => {
  const createSubject = (directory: string) => new BankSubject({ directory, seed, durationMs, cuttable, areMembers });
  await expectNoFindings({ kind, durationMs, createSubject });
});

it('the balances add up on a broker that is already running, while only tellers are killed', async () => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({ dataDir: directory.path });
  const options = { seed, durationMs: 5000, cuttable: false, bootstrap: broker.bootstrap };
  const createSubject = (directory: string) => new BankSubject({ ...options, directory });
  const report = await expectNoFindings({ kind: 'processes', durationMs: options.durationMs, createSubject });
  expect(report.tally['transfers']?.['acknowledged']).toBeGreaterThan(0);
});
