import { createManualClock } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { FairReads } from './fair-reads.ts';
import { toJobRow } from './jobs.ts';
import { readOutboxOptions } from './options.ts';
import { toRow } from './rows.ts';
import { OutboxTable, tenantOf } from './table.ts';

/** @param jobs - each as `id:key`, or a record as `#value:key`. Two fill a batch, and a read takes 10 ms */
function setUp(jobs: string, maxBatchRows = 2) {
  const clock = createManualClock();
  const rows = jobs.split(' ').map((job, index) => {
    const [id, key] = job.split(':');
    const row = job.startsWith('#') ? toRow(job, 't', { key, value: job }) : toJobRow(job, { name: 'q' }, { id, key });
    return { ...row, position: String(index), tableOid: '', batchBytes: '0' };
  });
  const table = new OutboxTable(readOutboxOptions({}));
  table.read = async (_database, maxRows, _maxBytes, _topics, _inFlight, scan) => {
    await clock.advance(10);
    return rows.filter((row) => !scan?.skippedTenants.includes(tenantOf(row))).slice(0, maxRows);
  };
  table.withKeyOfOtherRow = async (_database, named, batch) =>
    named.filter(({ key }) => rows.some((other) => other.key === key && !batch.includes(other)));
  const reads = new FairReads(table, { maxBatchRows, maxBatchBytes: 1000, databaseTimeoutMs: 1000 }, clock);
  const oldest = rows.slice(0, maxBatchRows);
  const readPast = async () => (await reads.readPast({ query: vi.fn() }, oldest, [])).map(({ id }) => id).join(' ');
  return { clock, readPast, isDue: () => reads.isDue(oldest) };
}

it('lets the tenants behind a backlog take turns', async () => {
  const { readPast } = setUp('1:a 2:a 3:a 4:b 5:b 6:b 7:c');
  expect([await readPast(), await readPast(), await readPast()]).toEqual(['4:b 5:b', '7:c', '4:b 5:b']);
});

it('holds back a key behind a job whose id is in the backlog, but no other key', async () => {
  const { readPast } = setUp('1:a 2:a 3:a 3:b 4:b 5:c');
  expect([await readPast(), await readPast()]).toEqual(['', '5:c']);
});

it('scans only a backlog with keys, for a quarter of the time', async () => {
  expect([setUp('1 2 3').isDue(), setUp('1:a').isDue()]).toEqual([false, false]);
  const { clock, readPast, isDue } = setUp('1:a 2:a');
  await readPast();
  await clock.advance(29);
  expect(isDue()).toBe(false);
  await clock.advance(1);
  expect(isDue()).toBe(true);
});

it('passes a backlog of records only if one key has most of it', async () => {
  const { isDue, readPast } = setUp('#1:a #2:a #3:a #4:b');
  expect([isDue(), await readPast()]).toEqual([true, '#4:b']);
  expect([setUp('#1:a #2:b').isDue(), setUp('#1 #2').isDue()]).toEqual([false, false]);
});

it('keeps the order of the table with batches of one row', () => {
  expect(setUp('1:a 2:a 3:b', 1).isDue()).toBe(false);
});
