import { partitionOfKey } from '@streambus/kafka';
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { awkwardRecord, awkwardTopic, oddName } from './awkward-state.ts';
import type { Trip, Trips } from './installation.ts';
import { append, createTopic, partitionCount, readTopic, type StoredRecord } from './protocol.ts';
import { encodeOrder, fillWithSchema } from './schema-records.ts';

/** Opens a record, chooses "Produce again", and submits the form. */
async function produceAgain(
  trip: Trip,
  [topic, partition, offset]: readonly [string, number, number],
  edit?: (form: Locator) => Promise<void>,
): Promise<void> {
  const page = await trip.open(`topics/${topic}/records/${partition}/${offset}`);
  await page.getByRole('button', { name: 'Produce again' }).click();
  const form = page.getByRole('dialog');
  await edit?.(form);
  await form.getByRole('button', { name: 'Produce', exact: true }).click();
  await form.waitFor({ state: 'detached' });
}

/** A record that is produced again gets the current time. */
function renewed(record: StoredRecord): StoredRecord {
  return { ...record, timestamp: expect.any(Number) };
}

function hashed(key: string): number {
  return partitionOfKey(Buffer.from(key), partitionCount);
}

function only(partition: number, ...records: readonly StoredRecord[]): StoredRecord[][] {
  return Array.from({ length: partitionCount }, (_, index) => (index === partition ? [...records] : []));
}

/** A partition in which another partitioner than the broker's has placed the key `customer`. */
const foreign = (hashed('customer') + 1) % partitionCount;

/** The console's form "Produce again" is exporter and importer at once. */
export const formTrips: Trips = {
  async 'button Produce again → the same record'(trip) {
    const { source, name, random } = trip;
    const content = awkwardTopic(random);
    await createTopic(source, name);
    await append(source, name, content);
    const expected = content.map((records) => [...records]);
    for (const [partition, records] of content.entries()) {
      for (const offset of [random.below(records.length), records.length - 1]) {
        await produceAgain(trip, [name, partition, offset]);
        expected[partition]?.push(renewed(records[offset] as StoredRecord));
      }
    }
    expect(await readTopic(source, name)).toEqual(expected);
  },

  async 'button Produce again → a tombstone beside its key, and a new key by its hash'(trip) {
    const { source, name, random } = trip;
    const record = { ...awkwardRecord(random), key: 'customer', value: 'active', headers: [] };
    await createTopic(source, name);
    await append(source, name, only(foreign, record));
    await produceAgain(trip, [name, foreign, 0], (form) => form.getByLabel('Tombstone').check());
    const expected = only(foreign, record, renewed({ ...record, value: null }));
    expect(await readTopic(source, name)).toEqual(expected);

    let key = 'other';
    while (hashed(key) === foreign) key += '!';
    await produceAgain(trip, [name, foreign, 0], (form) => form.getByRole('textbox', { name: /^Key/ }).fill(key));
    expected[hashed(key)]?.push(renewed({ ...record, key }));
    expect(await readTopic(source, name)).toEqual(expected);
  },

  async 'button Produce again → a dead letter in the partition in which it failed'(trip) {
    const { source, name, random } = trip;
    const record = { ...awkwardRecord(random), key: 'customer', value: '\xff' };
    const origin = Object.entries({ topic: name, partition: `${foreign}`, offset: '0' });
    const headers = [...record.headers, ...origin.map(([field, value]) => [`__dlq.errors.${field}`, value] as const)];
    const letters = `${name}-dlq`;
    await Promise.all([createTopic(source, name), createTopic(source, letters)]);
    await append(source, letters, only(hashed('customer'), { ...record, headers }));
    await produceAgain(trip, [letters, hashed('customer'), 0]);
    expect(await readTopic(source, name)).toEqual(only(foreign, renewed(record)));
  },

  async 'button Produce again → an edited record with one schema id'(trip) {
    const { source, name, random } = trip;
    const { prefix } = await fillWithSchema(source, name, random);
    const originals = (await readTopic(source, name))[0] ?? [];
    const order = { item: `new ${oddName(random)}`, count: random.below(64) };
    const value = `${prefix}${encodeOrder(order.item, order.count)}`;
    const edited = renewed({ key: 'k', value, headers: [['h', '1']], timestamp: 0 });
    for (const offset of originals.keys()) {
      await produceAgain(trip, [name, 0, offset]);
      await produceAgain(trip, [name, 0, offset], (form) =>
        form.getByRole('textbox', { name: 'Value', exact: true }).fill(JSON.stringify(order)),
      );
    }
    // Other trips check the partition.
    const added = (await readTopic(source, name)).flatMap((records, index) => records.slice(index === 0 ? 2 : 0));
    expect(added).toEqual(originals.flatMap((original) => [renewed(original), edited]));
  },
};
