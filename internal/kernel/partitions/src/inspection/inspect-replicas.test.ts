import { encodeRecordBatch } from '@streambus/kafka';
import { createLogResources, openJournal, openLog } from '@streambus/log';
import { recordBatchFormat } from '@streambus/replication';
import { type Disk, readWholeFile, replaceFile, silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { HighWatermarks } from '../disk/high-watermarks.ts';
import { inspectReplicas } from './inspect-replicas.ts';

const topicId = '12345678-1234-4234-8234-123456789012';
const directory = `/data/topics/orders/${topicId}/0`;
const segment = `${directory}/${'0'.repeat(20)}.log`;
const records = 20;

/** A data directory with acknowledged records in partition 0, and none in partition 1. */
async function setUp(end: 'shutdown' | 'power failure') {
  const clock = createManualClock();
  const disk = createMemoryDisk({ directories: [directory] });
  const ports = { disk, clock, random: createSeededRandom(1), logger: silentLogger };
  const { journal } = await openJournal({ directory: '/data/journal', root: '/data/topics', lock: false }, ports);
  journal.start();
  const resources = createLogResources({ disk, journal });
  const { log } = await openLog({ directory, format: recordBatchFormat }, { disk, clock, resources });
  for (let offset = 0; offset < records; offset++) {
    const bytes = encodeRecordBatch([{ value: new Uint8Array(100), timestamp: 1 }], { baseOffset: offset });
    log.append({ chunks: [bytes], firstOffset: offset, nextOffset: offset + 1, maxTimestampMs: 1 });
    await clock.until(log.whenDurable(offset + 1));
  }
  const known = [{ topicId, partition: 0, highWatermark: records }];
  await (await HighWatermarks.open('/data/high-watermarks', false, ports, known)).close();
  if (end === 'shutdown') await clock.until(log.close().then(() => journal.close()));
  else disk.crash('unsynced');
  const read = async () => {
    const check = await clock.until(inspectReplicas({ path: '/data', knowsReplicas: true, mayLackTail: false }, ports));
    return clock.until(Promise.all([0, 1].map((partition) => check({ name: 'orders', topicId, partition }))));
  };
  return { disk, read, inspect: async () => (await read()).map(({ problem }) => problem) };
}

const cut = async (disk: Disk) => replaceFile(disk, segment, (await readWholeFile(disk, segment)).subarray(0, 500));

describe('the files of a stopped broker', () => {
  it.each([
    ['nothing has happened', async () => {}, [undefined, undefined]],
    ['a topic is removed', (disk: Disk) => disk.remove('/data/topics/orders'), ['files-missing', undefined]],
    ['a segment is removed', (disk: Disk) => disk.remove(segment), ['damaged', undefined]],
    ['a segment is cut', cut, ['damaged', undefined]],
    [
      'the high watermarks are gone',
      (disk: Disk) => disk.remove('/data/high-watermarks'),
      ['unverified', 'unverified'],
    ],
  ])('are assessed when %s', async (_, damage, problems) => {
    const { disk, inspect } = await setUp('shutdown');
    await damage(disk);
    expect(await inspect()).toEqual(problems);
  });

  it.each([
    ['only the journal has them', 'power failure', async () => {}, records],
    ['the segment is removed', 'shutdown', (disk: Disk) => disk.remove(segment), 0],
    ['the segment is cut in its third batch', 'shutdown', cut, 2],
  ] as const)('end after the last usable record when %s', async (_, end, damage, endOffset) => {
    const { disk, read } = await setUp(end);
    await damage(disk);
    expect(await read()).toMatchObject([{ endOffset }, { endOffset: 0 }]);
  });

  it('include the records that only the journal has, and stay as they are', async () => {
    const { disk, inspect } = await setUp('power failure');
    const files = () => Promise.all([readWholeFile(disk, segment), disk.list(directory), disk.list('/data/journal')]);
    const before = await files();
    expect(await inspect()).toEqual([undefined, undefined]);
    expect(await files()).toEqual(before);
    await disk.remove('/data/journal');
    expect(await inspect()).toEqual(['files-missing', undefined]);
  });
});
