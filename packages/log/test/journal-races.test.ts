import type { Log, SyncPolicy } from '@streambus/log';
import { isFull } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { Bench } from './support/journal-bench.ts';
import { appendFrames, bytesOf, frame } from './support/test-log.ts';

const segmentOfA = '/data/logs/a/0';

async function afterPowerLoss(bench: Bench, name = 'a'): Promise<number[]> {
  bench.onOperation = () => {};
  bench.disk.crash('unsynced');
  return bench.offsets(await (await bench.start()).open(name));
}

/** Suspends the next syncs of the segment of the log `a`. */
function holdSyncs(bench: Bench): (() => void)[] {
  const held: (() => void)[] = [];
  bench.onOperation = ({ kind, path }) =>
    kind === 'sync' && path.startsWith(segmentOfA) ? new Promise((resolve) => held.push(resolve)) : undefined;
  return held;
}

it.each([
  { cut: 6, restarts: false },
  { cut: 8, restarts: true },
])('frames that follow a truncation at $cut of a rewritten segment survive a power loss', async ({ cut, restarts }) => {
  const bench = await new Bench().start();
  const { clock } = bench;
  let log: Log = await bench.open('a', { segmentBytes: 420 });
  await bench.append(log, 10);
  const rewrite = await clock.until(log.rewrite({ fromOffset: 0, endOffset: 8 }));
  for (let offset = 0; offset < 8; offset++) await rewrite?.write([bytesOf(frame(offset, 1).chunks)]);
  expect(await clock.until(Promise.resolve(rewrite?.commit()))).toBe(true);
  await clock.until(log.truncateSuffix(cut));
  if (restarts) {
    await clock.until(log.close());
    await clock.until(bench.journal.close());
    log = await (await bench.start()).open('a', { segmentBytes: 420 });
  }
  await bench.append(log, 2);
  expect(await afterPowerLoss(bench)).toHaveLength(cut + 2);
});

it.each([
  ['acked', 'os'],
  ['os', 'acked'],
] as const)(
  'durable frames survive if the policy changes from %s to %s during any step of a write',
  async (from, to) => {
    const policy = (kind: 'acked' | 'os'): SyncPolicy => ({ kind });
    for (const framesBefore of isFull() ? [0, 1, 4] : [4]) {
      for (let step = 0; ; step++) {
        const bench = Object.assign(new Bench(), { maxOpenFiles: 1 });
        const log = await (await bench.start()).open('a', { segmentBytes: 210, sync: policy(from) });
        appendFrames(log, framesBefore);
        await bench.clock.until(log.flush());
        await bench.append(await bench.open('other'));
        let steps = 0;
        let durableEnd: number | undefined;
        bench.onOperation = () => {
          // The power fails at the acknowledgement.
          if (durableEnd !== undefined) return new Promise(() => {});
          if (steps++ !== step) return undefined;
          log.configure({ sync: policy(to) });
          if (to === 'acked') appendFrames(log, 1);
          void log.whenDurable(log.endOffset).then(() => {
            durableEnd = log.durableEndOffset;
          });
          return undefined;
        };
        appendFrames(log, 1);
        await bench.clock.advance(1000);
        if (steps <= step) break;
        const found = await afterPowerLoss(bench);
        expect(found.length, `step ${step} after ${framesBefore}`).toBeGreaterThanOrEqual(durableEnd ?? Number.NaN);
      }
    }
  },
);

it('a synchronous write that ends after a failed sync leaves the journal entries valid', async () => {
  const bench = await new Bench().start();
  const [log, other] = [await bench.open('a', { checkpointBytes: 2000 }), await bench.open('other')];
  await bench.append(log, 3);
  const held = holdSyncs(bench);
  while (held.length === 0) await bench.append(other);
  appendFrames(log, 1, 3000);
  await bench.clock.advance(1);
  expect(held).toHaveLength(2);
  bench.disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: segmentOfA });
  for (const release of held) {
    release();
    await bench.clock.advance(1);
  }
  expect((await afterPowerLoss(bench)).slice(0, 3)).toEqual([0, 1, 2]);
});

it('the journal keeps its entries if the sync after a rejected write fails', async () => {
  const bench = await new Bench().start();
  const [log, other] = [await bench.open('a'), await bench.open('other')];
  await bench.append(log, 3);
  const held = holdSyncs(bench);
  bench.disk.failNext({ operation: 'write', code: 'DISK_FULL', pathIncludes: segmentOfA });
  appendFrames(log, 1);
  // The journal changes its file meanwhile, and wants a sync too.
  for (let round = 0; round < 20; round++) await bench.append(other);
  bench.disk.failNext({ operation: 'sync', code: 'DISK_IO', pathIncludes: segmentOfA });
  for (const release of held) {
    release();
    await bench.clock.advance(1);
  }
  expect(log.failure?.code).toBe('LOG_FAILED');
  await bench.clock.until(Promise.all([expect(log.close()).rejects.toBe(log.failure), other.close()]));
  await bench.clock.until(bench.journal.close());
  expect(await afterPowerLoss(bench)).toEqual([0, 1, 2]);
});

it('closes after a write that overtook the opening of the file for a sync', async () => {
  const bench = await Object.assign(new Bench(), { maxOpenFiles: 1 }).start();
  const { clock } = bench;
  const log = await bench.open('a', { sync: { kind: 'os' } });
  await clock.until(log.whenWritten(appendFrames(log, 1)));
  await bench.append(await bench.open('other'));
  const opened = Promise.withResolvers<void>();
  let opens = 0;
  bench.onOperation = ({ kind, path }) =>
    kind === 'open' && path.startsWith(segmentOfA) && opens++ === 0 ? opened.promise : undefined;
  log.configure({ sync: { kind: 'interval', intervalMs: 10, intervalBytes: 1_000_000 } });
  await clock.advance(10);
  await clock.until(log.whenWritten(appendFrames(log, 1)));
  opened.resolve();
  await clock.until(log.close());
  expect(await afterPowerLoss(bench)).toEqual([0, 1]);
});

it.each((isFull() ? [0, 2, 4] : [4]).flatMap((count) => [false, true].map((wants) => [count, wants] as const)))(
  'an error in any step of a group loses nothing, with %i writes in one call; unsynced frames wanted: %s',
  async (writesInOrder, wantsUnsyncedFrames) => {
    const names = ['a', 'b', 'c'];
    for (const code of ['DISK_FULL', 'DISK_IO'] as const) {
      for (let step = 0; ; step++) {
        const bench = await Object.assign(new Bench(), { writesInOrder, wantsUnsyncedFrames }).start();
        const logs = await Promise.all(names.map((name) => bench.open(name)));
        await Promise.all(logs.map((log) => bench.append(log)));
        let steps = 0;
        bench.onOperation = ({ kind, path }) => {
          if (steps++ === step) bench.disk.failNext({ operation: kind, code, pathIncludes: path });
        };
        const appends = logs.map((log) => log.whenDurable(appendFrames(log, 1)).catch(({ outcome }) => outcome));
        const outcomes = await bench.clock.until(Promise.all(appends));
        if (steps <= step) break;
        const isNoticed = outcomes.some(Boolean) || bench.logger.lines.some(({ level }) => level === 'warn');
        expect(isNoticed, `${code} in step ${step}`).toBe(true);
        for (const [at, name] of names.entries()) {
          const allowed = outcomes[at] === undefined ? [2] : outcomes[at] === 'rejected' ? [1] : [1, 2];
          expect(allowed, `${name} after ${code} in step ${step}`).toContain(
            (await afterPowerLoss(bench, name)).length,
          );
        }
      }
    }
  },
);

it('frames that are written during a sync are not durable when it ends', async () => {
  const bench = await new Bench().start();
  const log = await bench.open('a', { sync: { kind: 'interval', intervalMs: 100 } });
  appendFrames(log, 1);
  await bench.clock.until(log.flush());
  const held = holdSyncs(bench);
  appendFrames(log, 1);
  await bench.clock.advance(200);
  appendFrames(log, 1);
  await bench.clock.advance(200);
  expect([held.length, log.writtenEndOffset, log.durableEndOffset]).toEqual([1, 3, 1]);
  held[0]?.();
  await bench.clock.settle();
  expect(log.durableEndOffset).toBe(2);
});
