import { type AppendedFrame, type Log, openJournal, openLog } from '@streambus/log';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { expect, expectTypeOf, it, onTestFinished, vi } from 'vitest';
import { Bench, journalDirectory } from './support/journal-bench.ts';

function setUp(notices = '') {
  vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', notices);
  onTestFinished(() => void vi.unstubAllEnvs());
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const warnings = (word: string) => warn.mock.calls.filter(([message]) => String(message).includes(word));
  return { ports: { disk: createMemoryDisk(), clock: createManualClock() }, warnings };
}

it.each([
  [{ recursive: true }, undefined, '1', 0],
  [{ recursive: false }, 'directory', '1', 0],
  [{}, 'directory', '', 0],
  [{}, 'directory', '1', 1],
])('destroy with %j leaves other files: %s (notices %j)', async (options, left, notices, times) => {
  const { ports, warnings } = setUp(notices);
  for (const directory of ['/chosen/a', '/chosen/b']) {
    await ports.disk.makeDirectory(`${directory}/own`);
    const { log } = await openLog({ directory }, ports);
    await ports.clock.until(log.destroy(options));
    expect((await ports.disk.stat(directory))?.kind).toBe(left);
  }
  expect(warnings('recursive')).toHaveLength(times);
});

it.each([
  [{ mustExist: false }, 0, '1', 0],
  [{ mustExist: true }, 'LOG_NOT_FOUND', '1', 0],
  [{}, 'LOG_NOT_FOUND', '', 0],
  [{}, 'LOG_NOT_FOUND', '1', 1],
])('readOnly with %j opens a missing log: %s (notices %j)', async (options, expected, notices, times) => {
  const { ports, warnings } = setUp(notices);
  for (let attempt = 0; attempt < 2; attempt++) {
    const end = await openLog({ directory: '/unwritten', readOnly: true, ...options }, ports).then(
      ({ log }) => log.endOffset,
      ({ code }) => code,
    );
    expect(end).toBe(expected);
  }
  expect(await ports.disk.stat('/unwritten')).toBeUndefined();
  expect(warnings('mustExist')).toHaveLength(times);
});

it.each([
  [{ strict: false }, { failedLogs: 1 }, '1', 0],
  [{ strict: true }, { code: 'LOG_DISK' }, '1', 0],
  [{}, { code: 'LOG_DISK' }, '', 0],
  [{}, { code: 'LOG_DISK' }, '1', 1],
])(
  'openJournal with %j and a log that cannot be written gives %j (notices %j)',
  async (options, expected, notices, times) => {
    const { warnings } = setUp(notices);
    for (let attempt = 0; attempt < 2; attempt++) {
      const bench = await new Bench().start();
      const { disk, clock } = bench;
      await bench.append(await bench.open('one'), 2);
      disk.crash('unsynced');
      disk.failNext({ operation: 'open', code: 'DISK_DENIED', pathIncludes: '/data/logs/one/0' });
      const opening = openJournal({ directory: journalDirectory, root: '/data/logs', ...options }, { disk, clock });
      const outcome = await clock.until(opening).then(
        ({ recovery }) => recovery,
        (error: unknown) => error,
      );
      expect(outcome).toMatchObject(expected);
    }
    expect(warnings('set strict to false')).toHaveLength(times);
  },
);

it('takes null as absent with a warning, and refuses it with strict and in retain', async () => {
  const { ports, warnings } = setUp();
  const dependencies = { ...ports, logger: null as never };
  await expect(openLog({ directory: '/a', strict: true }, dependencies)).rejects.toThrow('logger of openLog is null');
  const { log } = await openLog({ directory: '/a', lock: null as never }, dependencies);
  expect(warnings('of openLog is null')).toHaveLength(2);
  await expect(log.retain({ retentionMs: null as never })).rejects.toMatchObject({ code: 'LOG_INVALID_OPTION' });
  await ports.clock.until(log.close());
});

it('lets an implementation omit the directory and the offsets, and a caller use them', async () => {
  expectTypeOf<Omit<Log, 'directory' | 'append'> & { append(): void }>().toExtend<Log>();
  const appendTo = (log: Log): [string, number] => [
    log.directory,
    log.append({ payload: [Uint8Array.of(1)] }).nextOffset,
  ];
  const { ports } = setUp();
  const { log } = await openLog({ directory: '/a' }, ports);
  expectTypeOf(log.append).returns.toEqualTypeOf<AppendedFrame>();
  expect(appendTo(log)).toEqual(['/a', 1]);
  await ports.clock.until(log.close());
});
