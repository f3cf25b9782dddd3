import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checksummedFramePayload, createLogResources, openJournal, openLog } from '@streambus/log';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it, onTestFinished } from 'vitest';

async function temporaryDirectory(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'log-defaults-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  return directory;
}

it("uses Node's disk and checksummed frames, and takes the directory by either name", async () => {
  const directory = await temporaryDirectory();
  const { log } = await openLog({ directory });
  expect(log.append({ payload: [Uint8Array.of(1)], count: 3 })).toEqual({ firstOffset: 0, nextOffset: 3 });
  expect(log.append({ payload: [Uint8Array.of(2)] })).toEqual({ firstOffset: 3, nextOffset: 4 });
  await log.close();

  await using reader = (await openLog({ folder: directory, readOnly: true })).log;
  const payloads: number[] = [];
  for await (const { bytes } of reader.follow(0)) payloads.push(...checksummedFramePayload(bytes));
  expect(payloads).toEqual([1, 2]);
  expect([reader.directory, reader.folder]).toEqual([directory, directory]);
});

it('opens a journal and shared resources without dependencies', async () => {
  const root = await temporaryDirectory();
  const { journal } = await openJournal({ directory: `${root}/journal`, root });
  journal.start();
  const { log } = await openLog({ directory: `${root}/orders` }, { resources: createLogResources({ journal }) });
  await log.whenDurable(log.append({ payload: [Uint8Array.of(1)] }).nextOffset);
  expect(log.durableEndOffset).toBe(1);
  await log.close();
  await journal.close();
});

it('uses the disk of the shared resources', async () => {
  const directory = `${await temporaryDirectory()}/orders`;
  const clock = createManualClock();
  const disk = createMemoryDisk();
  const { log } = await clock.until(openLog({ directory }, { clock, resources: createLogResources({ disk }) }));
  log.append({ payload: [Uint8Array.of(1)] });
  await clock.until(log.close());
  expect(await disk.stat(directory)).toMatchObject({ kind: 'directory' });
});

it('refuses two different directories', async () => {
  await expect(openLog({ directory: '/one', folder: '/other' }, { disk: createMemoryDisk() })).rejects.toMatchObject({
    code: 'LOG_INVALID_OPTION',
    message: 'directory of openLog is "/one" and folder "/other"; give only one of them',
  });
});
