import { expect, it } from 'vitest';
import { createRecordSender, type OutgoingRecord, UndeliveredError } from './record-sender.ts';

const record = (line: number, more: Partial<OutgoingRecord> = {}): OutgoingRecord => ({
  line,
  key: null,
  value: Buffer.from(`${line}`),
  headers: [],
  ...more,
});

/** A topic of two partitions that refuses the value `bad`. */
function setUp() {
  const stored: string[][] = [[], []];
  let sent = 0;
  const producer: Parameters<typeof createRecordSender>[0] = {
    async send(topic, { key, value, partition }, choosePartition) {
      const chosen = partition ?? choosePartition?.((key as Uint8Array | undefined) ?? null, 2) ?? 0;
      await Promise.resolve();
      if (String(value) === 'bad') throw new Error('refused');
      stored[chosen]?.push(String(value));
      return { topic, partition: chosen, offset: 0, timestamp: 0 };
    },
  };
  const sender = createRecordSender(
    producer,
    'orders',
    () => 2,
    (records) => {
      sent += records;
    },
  );
  return { sender, stored, sent: () => sent };
}

it('spreads records without a key, and puts the others where their key belongs', async () => {
  const { sender, stored, sent } = setUp();
  for (const line of [1, 2, 3]) await sender.add(record(line));
  for (const line of [4, 5]) await sender.add(record(line, { key: Buffer.from('customer-7') }));
  await sender.add(record(6, { partition: 0 }));
  await sender.finish();
  expect(stored.map((values) => values.filter((value) => value < '4'))).toEqual([['1', '3'], ['2']]);
  expect(stored.filter((values) => values.includes('4') && values.includes('5'))).toHaveLength(1);
  expect([stored[0]?.includes('6'), sent()]).toEqual([true, 6]);
});

it('names the first line that failed, when the others have their responses', async () => {
  const { sender, stored, sent } = setUp();
  const bad = { value: Buffer.from('bad') };
  await Promise.all([record(1), record(2, bad), record(3, bad), record(4)].map(sender.add));
  await expect(sender.finish()).rejects.toMatchObject({ line: 2, message: 'refused' });
  await expect(sender.add(record(5))).rejects.toThrow(UndeliveredError);
  expect([stored, sent()]).toEqual([[['1'], ['4']], 2]);
});

it('sends what stands before a partition that does not exist', async () => {
  const { sender, stored } = setUp();
  await sender.add(record(1));
  await sender.add(record(2, { partition: 2 }));
  await expect(sender.add(record(3))).rejects.toThrow('partition 2 does not exist; allowed: 0 to 1');
  await expect(sender.finish()).rejects.toMatchObject({ line: 2 });
  expect(stored).toEqual([['1'], []]);
});

it('reads no further than the cluster takes records', async () => {
  let respond = (): void => {};
  const producer = {
    send: () => new Promise<never>((_, reject) => (respond = () => reject(new Error('late')))),
  };
  const sender = createRecordSender(
    producer,
    'orders',
    () => 1,
    () => {},
  );
  let isAdded = false;
  const adding = sender.add(record(1, { value: Buffer.alloc(5 * 1024 * 1024) })).then(() => {
    isAdded = true;
  });
  await new Promise((resolve) => setImmediate(resolve));
  expect(isAdded).toBe(false);
  respond();
  await adding;
  await expect(sender.finish()).rejects.toThrow('late');
});
