import type { Log, LogObserver, SyncPolicy } from '@streambus/log';
import { describe, expect, it } from 'vitest';
import { flipBit, segmentPath } from './support/files.ts';
import { appendFrames, createBench, frame, offsetsIn, readAll } from './support/test-log.ts';

const policies: SyncPolicy[] = [
  { kind: 'acked' },
  { kind: 'os' },
  { kind: 'interval', intervalMs: 5, intervalBytes: 1 },
];

const calls: Record<string, (log: Log) => Promise<unknown>> = {
  flush: (log) => log.flush(),
  close: (log) => log.close(),
  append: async (log) => log.append({ payload: [] }),
  whenDurable: (log) => log.whenDurable(4),
};

describe.each(policies)('with $kind', (sync) => {
  /** Three frames are queued, and their write will fail. */
  async function beforeFailure(code: 'DISK_FULL' | 'DISK_IO') {
    const bench = createBench();
    const { log } = await bench.open({ sync });
    appendFrames(log, 1);
    await bench.clock.until(log.flush());
    await bench.clock.advance(10);
    bench.disk.failNext({ operation: 'write', code, pathIncludes: segmentPath(0) });
    appendFrames(log, 3);
    return { ...bench, log };
  }

  describe.each([
    ['DISK_FULL', 'LOG_FULL'],
    ['DISK_IO', 'LOG_FAILED'],
  ] as const)('frames that %s has dropped', (cause, code) => {
    it.each(Object.entries(calls))('fail the next %s', async (_, call) => {
      const { log, clock } = await beforeFailure(cause);
      await clock.advance(10);
      await expect(clock.until(call(log))).rejects.toMatchObject({ code });
    });

    it('fail a close that was already running', async () => {
      const { log, clock } = await beforeFailure(cause);
      await expect(clock.until(log.close())).rejects.toMatchObject({ code });
    });
  });

  it.each([0, 10])('dropped frames are reported once, to a flush after %i ms', async (delayMs) => {
    const { log, clock } = await beforeFailure('DISK_FULL');
    if (delayMs > 0) await clock.advance(delayMs);
    await expect(clock.until(log.flush())).rejects.toThrow('dropped the frames from offset 1 on');
    appendFrames(log, 1);
    await clock.until(log.close());
    expect(log.durableEndOffset).toBe(2);
  });

  it('damage to a synced frame is refused, and truncates nothing', async () => {
    const { open, disk, clock } = createBench();
    const { log } = await open({ sync });
    for (let count = 0; count < 10; count++) {
      appendFrames(log, 1);
      await clock.until(log.flush());
    }
    await clock.advance(10);
    disk.crash('none');
    await flipBit(disk, segmentPath(0), 5 * 52 + 40);
    const reading = open({ sync }).then((opened) => clock.until(readAll(opened.log)));
    await expect(reading).rejects.toMatchObject({ code: 'LOG_DAMAGED' });
    expect(await disk.stat(segmentPath(0))).toMatchObject({ sizeBytes: 520 });
  });

  it.each(['new', 'dense before'])('a sparse log that was %s cannot be opened as dense', async (past) => {
    const { open, disk, clock } = createBench();
    const first = await open({ sync, offsets: past === 'new' ? 'sparse' : 'dense' });
    appendFrames(first.log, 1);
    await clock.until(first.log.close());
    const { log } = await open({ sync, offsets: 'sparse', checkpointBytes: 1000 });
    log.append(frame(10));
    await clock.until(log.flush());
    disk.crash('none');
    for (const readOnly of [true, false]) {
      await expect(open({ sync, readOnly })).rejects.toMatchObject({ code: 'LOG_INVALID_OPTION' });
    }
    expect(offsetsIn(await clock.until(readAll((await open({ offsets: 'sparse' })).log)))).toEqual([0, 10]);
  });
});

it.each<[string, boolean, (log: Log) => unknown, LogObserver?]>([
  ['a call waits for only the first', true, (log) => log.whenDurable(1).catch(() => {})],
  ['only a change of the policy waits for them', true, (log) => log.configure({ sync: { kind: 'os' } })],
  ['a call waits until they are durable', false, (log) => log.whenDurable(2).catch(() => {})],
  ['a call waits until they are written', false, (log) => log.whenWritten(2).catch(() => {})],
  ['there is an observer', false, () => {}, { onRejected() {} }],
  [
    'there is an observer, and the policy changes',
    false,
    (log) => log.configure({ sync: { kind: 'os' } }),
    { onRejected() {} },
  ],
])('if %s, dropped frames fail the next append: %s', async (_, fails, wait, observer = {}) => {
  const { open, disk, clock } = createBench();
  const { log } = await open({}, { observer });
  disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: segmentPath(0) });
  appendFrames(log, 2);
  wait(log);
  await clock.settle();
  if (fails) expect(() => appendFrames(log, 1)).toThrow('dropped the frames from offset 0 on');
  expect(appendFrames(log, 1)).toBe(1);
});

it.each([false, true])('a failed background sync fails the closing unless it was reported (%s)', async (isReported) => {
  const { open, disk, clock } = createBench();
  const { log } = await open({ sync: { kind: 'interval', intervalMs: 5 } });
  disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: segmentPath(0) });
  appendFrames(log, 1);
  await clock.advance(5);
  if (isReported) await expect(log.whenDurable(1)).rejects.toBe(log.failure);
  expect(await log.close().catch(({ code }) => code)).toBe(isReported ? undefined : 'LOG_FAILED');
});
