import { createLogResources, type LogOptions, openJournal, openLog } from '@streambus/log';
import { readWholeFile, replaceFile } from '@streambus/runtime';
import { createMemoryDisk, type MemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';

const directory = '/logs/orders';
const locked = { code: 'LOG_LOCKED' };

async function startService(disk: MemoryDisk, { name = 'journal', lock = true } = {}) {
  const { journal } = await openJournal({ directory: `/logs/${name}`, root: '/logs', lock }, { disk });
  journal.start();
  const resources = createLogResources({ disk, journal });
  const open = async (options: LogOptions = {}) => (await openLog({ directory, ...options }, { resources })).log;
  return { journal, open, [Symbol.asyncDispose]: () => journal.close() };
}

type Writable = Awaited<ReturnType<typeof openLog>>['log'];
const write = (log: Writable) => log.whenDurable(log.append({ payload: [Buffer.from('frame')] }).nextOffset);

describe('a log that is open with a journal', () => {
  it.each(['new', 'existing'])('refuses other writers until it is closed (%s)', async (kind) => {
    const disk = createMemoryDisk();
    if (kind === 'existing') await (await openLog({ directory }, { disk })).log.close();
    await using service = await startService(disk);
    await using other = await startService(disk, { name: 'other' });
    const log = await service.open();
    if (kind === 'new') await write(log);
    await expect(openLog({ directory }, { disk })).rejects.toMatchObject(locked);
    await expect(other.open()).rejects.toMatchObject(locked);
    await (await openLog({ directory, readOnly: true }, { disk })).log.close();
    await log.close();
    await (await openLog({ directory }, { disk })).log.close();
  });

  it('is refused, or its first write is, while a writer without the journal has the directory', async () => {
    const disk = createMemoryDisk();
    await using service = await startService(disk);
    const early = await service.open();
    await using _plain = (await openLog({ directory }, { disk })).log;
    await expect(write(early)).rejects.toMatchObject({ code: 'LOG_FAILED', cause: locked });
    await early.close().catch(() => {});
    await expect(service.open()).rejects.toMatchObject(locked);
  });

  it('locks neither a neighbor nor a copy, and nothing after a crash', async () => {
    const disk = createMemoryDisk();
    const log = await (await startService(disk)).open();
    await write(log);
    await disk.makeDirectory('/backup/orders');
    for (const { name } of await disk.list(directory))
      await replaceFile(disk, `/backup/orders/${name}`, await readWholeFile(disk, `${directory}/${name}`));
    for (const other of ['/logs/neighbor', '/backup/orders'])
      await (await openLog({ directory: other }, { disk })).log.close();
    disk.crash('none');
    await (await openLog({ directory }, { disk })).log.close();
  });

  it('takes no lock of its own, and writes no file for it if the journal has no lock', async () => {
    for (const lock of [true, false]) {
      const disk = createMemoryDisk();
      await using service = await startService(disk, { lock });
      await using log = await service.open();
      await write(log);
      const names = (await disk.list(directory)).map(({ name }) => name).filter((name) => name.startsWith('lock'));
      expect([disk.operationCounts.lock, names]).toEqual(lock ? [1, ['lock.journal']] : [0, []]);
    }
  });
});

it('shared resources open a directory once, however its path is written', async () => {
  const resources = createLogResources({ disk: createMemoryDisk() });
  const first = openLog({ directory }, { resources });
  await expect(openLog({ directory: `${directory}/` }, { resources })).rejects.toMatchObject(locked);
  const { log } = await first;
  log.append({ payload: [Buffer.from('frame')] });
  void log.close();
  await using next = (await openLog({ directory }, { resources })).log;
  expect(next.endOffset).toBe(1);
});
