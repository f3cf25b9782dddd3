import { defineTable, type Table } from '@streambus/raft-node';
import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { recordWarnings } from '../warnings.ts';
import { startIndexedCluster } from './indexed-cluster.ts';

const name = 'bookings';
const plain = defineTable({ name });

it('warns once when an update erases a field that its schema strips, and not of harmless calls', async () => {
  const guest = { seat: z.optional(z.number()) };
  const stripping = defineTable({ name, schema: z.object({ guests: z.array(z.object(guest)) }) });
  const keeping = defineTable({ name, schema: z.object({ guests: z.array(z.looseObject(guest)) }) });
  await using cluster = await startIndexedCluster({});
  const store = cluster.store(1);
  const set = <Input>(table: Table<unknown, Input>, value: NoInfer<Input>) =>
    cluster.clock.until(store.transact((tx) => tx.set(table, 'a', value)));
  const newer = { guests: [{ seat: 1, meal: 'vegan' }] };
  await set(plain, newer);
  expect(store.local.get(stripping, 'a')).toEqual({ guests: [{ seat: 1 }] });
  expect(store.local.get(keeping, 'a')).toEqual(newer);
  await set(keeping, { guests: [{ seat: 1 }] });
  await set(stripping, { guests: [{}] });
  await set(plain, 'unreadable');
  await set(stripping, newer);
  expect(cluster.warnings).toEqual([]);
  for (const seat of [2, 3]) {
    await set(plain, newer);
    await set(stripping, { guests: [{ seat }] });
  }
  expect(cluster.warnings).toEqual([expect.stringMatching(/^SB_STORE_FIELD_ERASED: .*"guests.0.meal"/)]);
});

it('warns of the options of other stores', async () => {
  using warnings = recordWarnings();
  await using cluster = await startIndexedCluster({});
  const call = cluster.store(1).transact((tx) => {
    // @ts-expect-error
    tx.set(plain, 'a', 1, { ttl: 1 });
    // @ts-expect-error
    tx.delete(plain, 'a', { prefix: true });
  });
  await cluster.clock.until(call);
  expect(warnings.all).toEqual([expect.stringContaining('expiresAt'), expect.stringContaining('delete each')]);
});
