import { offsetsTopicName } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { replaceFile, silentLogger } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';
import { openGroupRewind } from './rewind-groups.ts';

const intact = JSON.stringify([{ name: offsetsTopicName, topicId: 'a', endOffsets: [5, 5], leaderEpochs: [9, 9] }]);

function setUp() {
  const disk = createMemoryDisk({ directories: ['/data'] });
  return async (content: string) => {
    await replaceFile(disk, '/data/recovered-1.json', Buffer.from(content));
    return openGroupRewind('/data', '1', { disk, logger: silentLogger });
  };
}

it('does not read a log again that an earlier start has found correct', async () => {
  const start = setUp();
  const read: number[] = [];
  async function* batchesOf(partition: number) {
    read.push(partition);
    yield { records: [], sizeBytes: 0 };
  }
  for (const partition of [0, 0, 1, 1]) {
    const state = { topic: offsetsTopicName, partition, epochs: [], producers: [], logEndOffset: 5 };
    await (await start(intact))?.(state as unknown as Partition, batchesOf(partition), { append: vi.fn() });
  }
  expect(read).toEqual([0, 1]);
});

it.each(['', '{}', intact.replace('endOffsets', 'endOffsetz')])(
  'only the first start refuses the file %j',
  async (damaged) => {
    const start = setUp();
    await expect(start(damaged)).rejects.toThrow('to start anyway, remove it');
    await expect(start(damaged)).rejects.toThrow('is damaged');
    await start(intact);
    expect(await start(damaged)).toBeUndefined();
  },
);
