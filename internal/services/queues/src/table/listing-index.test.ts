import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { rowStates } from './job-rows.ts';
import { JobTable } from './job-table.ts';

it.each([false, true])('agrees with a scan while it is built and jobs change; by key: %s', (isByKey) => {
  const random = createSeededRandom(1);
  const table = new JobTable(1);
  const { rows } = table;
  let offset = 0;
  const add = (origin: number): void => {
    const key = origin % 4 === 0 ? undefined : Buffer.from(`k${origin % 4}`);
    const job = {
      offset,
      batchOffset: offset++,
      origin,
      id: undefined,
      timeMs: 0,
      logBytes: 0,
      sizeBytes: 1,
      maxAttempts: 0,
    };
    table.setState(table.add(job, { key, keepMs: 1, keyConcurrency: 1, priority: 0 }), rowStates.waiting);
  };
  const change = (row: number): void => {
    const origin = table.originOf(row);
    if (rows.stateOf(row) === rowStates.waiting && random.below(2) === 0) table.complete(row, 0, 0);
    else {
      table.remove(row);
      if (random.below(3) === 0) add(origin);
    }
  };
  while (offset < 4000) add(offset);
  const index = table.openListing(isByKey);
  for (let step = 1; step <= 20_000; step++) {
    for (let count = 0; count < 4; count++) index.buildNext();
    const row = rows.at(random.below(offset));
    if (row !== undefined) change(row);
    if (step % 2000 > 0) continue;
    while (index.buildNext());
    const selection = {
      key: isByKey ? 'k2' : '',
      states: ['waiting', 'completed'],
      belowOrigin: 2000 + random.below(3000),
    } as const;
    const expected = [...rows.from(0)]
      .filter((each) => table.originOf(each) < selection.belowOrigin && (!isByKey || table.originOf(each) % 4 === 2))
      .sort((one, other) => table.originOf(other) - table.originOf(one));
    expect(index.count(selection)).toBe(expected.length);
    for (const skip of [0, random.below(expected.length), expected.length + 1])
      expect(index.newest(selection, skip, 700)).toEqual(expected.slice(skip, skip + 700));
  }
  expect(table.indexBytes).toBeGreaterThan(0);
  for (const row of rows.from(0)) table.remove(row);
  expect([table.indexBytes, table.order.keptNameBytes]).toEqual([0, 0]);
});
