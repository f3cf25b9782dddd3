import {
  checksummedFrames,
  createLogResources,
  encodeChecksummedFrame,
  type Log,
  type OpenedLog,
  openJournal,
  openLog,
} from '@streambus/log';
import { misuse, reasons, type Trial } from '../src/misuse.ts';

const payload = [Uint8Array.of(1)];
const frame = (firstOffset = 0) => encodeChecksummedFrame({ firstOffset, payload });
const frameBytes = () => Buffer.concat(frame().chunks);
const ports = (t: Trial) => ({ disk: t.disk, clock: t.clock, logger: t.logger });

/** Gives an empty log three segments with one frame each. */
async function fill(log: Log): Promise<void> {
  while (log.endOffset < 3) log.append({ payload });
  await log.flush();
}

const filled =
  (...args: unknown[]) =>
  async (_t: Trial, log: Log) => {
    await fill(log);
    return args;
  };

/** A log whose only frame is torn and contains another, so that recovery calls every function of the format. */
async function tornLog(t: Trial): Promise<string> {
  const directory = t.directory();
  const { chunks } = encodeChecksummedFrame({ firstOffset: 0, payload: [...frame(1).chunks, ...payload] });
  await t.disk.makeDirectory(directory);
  const file = await t.disk.open(`${directory}/${'0'.repeat(20)}.log`, 'create');
  await file.write(chunks.slice(0, -1), 0);
  await file.close();
  return directory;
}

/** Leaves a journal with the frames of a log whose directory is missing. */
async function crashWithJournal(t: Trial, root: string): Promise<void> {
  const { journal } = await openJournal({ directory: `${root}/journal`, root }, { ...ports(t), random: t.random });
  journal.start();
  const resources = createLogResources({ disk: t.disk, journal });
  const { log } = await openLog({ directory: `${root}/orders` }, { ...ports(t), resources });
  await fill(log);
  t.disk.crash('none');
  await t.disk.remove(`${root}/orders`);
}

// Paths are real temporary directories, because a misused `disk` may fall back to Node's.
await misuse('@streambus/log', {
  opaque: ['LogResources', 'Journal'],
  examples: {
    openLog: {
      args: async (t) => [
        { directory: await tornLog(t), format: { ...checksummedFrames }, segmentBytes: 40, tailCacheBytes: 0 },
        { ...ports(t), observer: {} },
      ],
      async use({ log }: OpenedLog, t) {
        await fill(log);
        await log.read({ fromOffset: 0, maxBytes: 100 });
        t.disk.failNext({ operation: 'write', code: 'DISK_FULL', times: 10 });
        log.append({ payload });
        await log.flush().catch(() => {});
      },
      close: ({ log }: OpenedLog) => log.close(),
    },
    'openLog().log.append': () => [{ payload }],
    'openLog().log.whenWritten': filled(1),
    'openLog().log.whenDurable': filled(1),
    'openLog().log.read': filled({ fromOffset: 0, maxBytes: 100 }),
    'openLog().log.readTail': filled({ fromOffset: 0, maxBytes: 100 }),
    'openLog().log.follow': { args: filled(0), complete: (frames: AsyncGenerator) => frames.next() },
    'openLog().log.offsetForTimestamp': filled(0),
    'openLog().log.retain': filled({ nowMs: 0 }),
    'openLog().log.truncatePrefix': filled(1),
    'openLog().log.truncateSuffix': filled(1),
    'openLog().log.reset': filled(1),
    'openLog().log.rewrite': filled({ fromOffset: 0, endOffset: 1 }),
    'openLog().log.rewrite().write': () => [[frameBytes()]],
    'openLog().log.destroy': () => [{ recursive: false }],
    'openLog().log.configure': () => [{ sync: { kind: 'interval', intervalMs: 1, intervalBytes: 1 } }],
    async openJournal(t) {
      const root = t.directory();
      await crashWithJournal(t, root);
      return [
        { directory: `${root}/journal`, root },
        { ...ports(t), random: t.random },
      ];
    },
    createLogResources: (t) => [{ disk: t.disk }],
    moveDamagedPart: (t) => [t.disk, { directory: '/data', damage: { file: '/data/a', position: 0 }, to: '/damaged' }],
    wasWrittenUnsynced: (t) => [t.disk, '/data'],
    encodeChecksummedFrame: () => [{ firstOffset: 0, payload }],
    checksummedFramePayload: () => [frameBytes()],
    framesIn: { args: () => [checksummedFrames, [frameBytes()]], complete: (frames: Iterable<unknown>) => [...frames] },
    parseSegmentFileName: () => ['lock'],
  },
  documented: {
    'a signal is the normal end of an endless loop': ['*.follow(*: aborted)'],
    [reasons.notCalled]: [
      '*(dependencies.makeRoom: throws)',
      '*(dependencies.makeRoom: re*)',
      '*(dependencies.reservedBytes: throws)',
      '*(dependencies.reservedBytes: re*)',
    ],
    'null counts as absent, with a warning': ['openLog(options.*: null)', 'openLog(dependencies.*: null)'],
    'framesIn only reads headers': ['verify', 'verifyResized', 'correct', 'isSendable', 'mend', 'encode'].flatMap(
      (name) => [`framesIn(format.${name}: throws)`, `framesIn(format.${name}: re*)`],
    ),
    '-1 means no timestamp, and is before every other': ['*timestampMs: -1)'],
    'changes the settings that are given': ['openLog().log.configure(settings: undefined)'],
    'a LogError without a position means the whole log': ['moveDamagedPart(options.damage.position: undefined)'],
    'called only with a journal that delays writes': [
      'openLog(dependencies.observer.wantsUnsyncedFrames: throws)',
      'openLog(dependencies.observer.wantsUnsyncedFrames: re*)',
    ],
  },
  exempt: {
    [reasons.pure]: `checksummedFrames.readHeader checksummedFrames.verify checksummedFrames.verifyResized
      checksummedFrames.correct checksummedFrames.isSendable checksummedFrames.mend checksummedFrames.encode`,
    [reasons.brokerPart]: 'openJournal().journal.lastKeptFrames',
    [reasons.errorClass]: 'LogError',
  },
});
