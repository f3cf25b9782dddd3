import {
  checksummedFrames,
  createLogResources,
  encodeChecksummedFrame,
  framesIn,
  type Journal,
  type Log,
  type LogResources,
  type LogSettings,
  openJournal,
  type RecoveryReport,
} from '@streambus/log';
import type { Disk } from '@streambus/runtime';
import { seedCount } from '@streambus/runtime/seeds';
import { createSeededRandom, type DiskLoss, type SeededRandom } from '@streambus/runtime/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bytesOf, createBench, diskOfOneLife, frame, readAll } from './support/test-log.ts';

/** A log as a plain array. */
interface ModelFrame {
  readonly firstOffset: number;
  readonly nextOffset: number;
  readonly timestampMs: number;
  readonly bytes: Uint8Array;
}

const settings: LogSettings = { segmentBytes: 600, indexIntervalBytes: 100, tailCacheBytes: 300 };

const policies = [{ kind: 'acked' }, { kind: 'os' }, { kind: 'interval', intervalMs: 10, intervalBytes: 500 }] as const;

type Operation = (run: Run) => Promise<void>;

/** One log, on one disk, held against the array after every operation. */
class Run {
  readonly random: SeededRandom;
  readonly bench: ReturnType<typeof createBench>;
  log!: Log;
  frames: ModelFrame[] = [];
  start = 0;
  /** Where an empty log ends. */
  base = 0;
  timestampMs = 1000;
  policy: (typeof policies)[number];
  readonly isOneOfMany: boolean;
  /** Whether small writes go to a journal first. */
  readonly hasJournal: boolean;
  readonly wantsUnsyncedFrames: boolean;
  /** With them, the log delays more than its last block. */
  readonly reservedBytes: number;
  /** By default, each sync of `interval` and `os` saves a checkpoint. */
  readonly checkpoints: LogSettings;
  journal: Journal | undefined;
  /** Operations of the disk until the power fails. */
  fuse = Number.POSITIVE_INFINITY;
  loss: DiskLoss = 'none';
  /** What the last crash lost. */
  lastLoss: DiskLoss = 'none';
  crashed = false;
  /** The durable end before the operation that is under way, and what else that may leave. */
  durableBefore = 0;
  outcomes: { start: number; durable: number; base: number; frames: ModelFrame[] }[] = [];
  /** What a power failure may bring back, because a killed process has removed it and no call has confirmed that. */
  unconfirmed: Run['outcomes'] = [];
  /** The highest start offset that a call has asked for. */
  maxStart = 0;
  /** Whether the fuse counts only syncs. */
  burnsOnSyncs = false;
  /** The offset of the last truncation, and whether the next one repeats it. */
  lastOffset = 0;
  repeats = false;

  constructor(seed: number) {
    this.random = createSeededRandom(seed);
    this.policy = policies[this.random.below(3)] ?? policies[0];
    this.isOneOfMany = this.random.below(2) === 0;
    this.hasJournal = this.isOneOfMany && this.random.below(3) > 0;
    this.wantsUnsyncedFrames = seed % 2 === 0;
    this.reservedBytes = seed % 7 < 4 ? 65_536 : 0;
    this.checkpoints = seed % 5 < 2 ? {} : { checkpointBytes: 900 };
    this.bench = createBench(seed, {
      syncsOnKill: false,
      blockBytes: [undefined, 256, 512][seed % 3],
      beforeOperation: ({ kind }) => this.burn(kind),
    });
  }

  get end(): number {
    return this.frames.at(-1)?.nextOffset ?? this.base;
  }

  burn(kind: string): void {
    if (this.burnsOnSyncs && !kind.startsWith('sync')) return;
    if (this.fuse-- === 0) this.crashNow(this.loss);
  }

  crashNow(loss: DiskLoss): void {
    this.crashed = true;
    this.lastLoss = loss;
    this.bench.disk.crash(loss);
  }

  /** Does something that the power failure may end anywhere. */
  async attempt(work: () => Promise<unknown>): Promise<boolean> {
    try {
      await this.bench.clock.until(work());
    } catch (error) {
      if (!this.crashed) throw error;
    }
    return !this.crashed;
  }

  async open(): Promise<RecoveryReport> {
    // Every roll syncs the segment, so that shorter ones would leave little to the journal.
    const segmentBytes = this.hasJournal ? 2500 : settings.segmentBytes;
    const options = { ...settings, ...this.checkpoints, ...(segmentBytes && { segmentBytes }), sync: this.policy };
    const observer = { wantsUnsyncedFrames: () => this.wantsUnsyncedFrames };
    const { log, recovery } = await this.bench.open(options, { ...(await this.shared()), observer });
    this.log = log;
    return recovery;
  }

  /** One of many logs is closed in another way. */
  async shared(): Promise<{ resources?: LogResources }> {
    if (!this.isOneOfMany) return {};
    const disk = diskOfOneLife(this.bench.disk);
    if (this.hasJournal && this.journal === undefined) this.journal = await this.openJournal(disk);
    const reservedBytes = (): number => this.reservedBytes;
    return { resources: createLogResources({ disk, reservedBytes, ...(this.journal && { journal: this.journal }) }) };
  }

  async openJournal(disk: Disk): Promise<Journal> {
    const { clock } = this.bench;
    const options = {
      directory: '/data/journal',
      root: '/data',
      fileBytes: 65_536,
      maxWriteBytes: 400,
      segmentWriteDelayMs: 1,
    };
    const { journal, recovery } = await clock.until(openJournal(options, { disk, clock, random: this.random.fork() }));
    expect(recovery?.isDamaged, 'a crash is not damage').not.toBe(true);
    journal.start();
    await expect(openJournal(options, { disk, clock })).rejects.toMatchObject({ code: 'LOG_LOCKED' });
    return journal;
  }

  /** Recovery itself may be cut short by the next crash. */
  async recover(): Promise<void> {
    this.fuse = this.random.below(2) === 0 ? this.random.below(this.burnsOnSyncs ? 5 : 60) : Number.POSITIVE_INFINITY;
    if (this.burnsOnSyncs) this.loss = this.random.below(3) === 0 ? 'unsynced' : 'none';
    for (;;) {
      this.crashed = false;
      this.journal = undefined;
      try {
        await this.open();
        this.fuse = Number.POSITIVE_INFINITY;
        return;
      } catch (error) {
        if (!this.crashed) throw error;
      }
    }
  }

  append(count: number): void {
    for (let index = 0; index < count; index++) {
      const offsets = 1 + this.random.below(4);
      this.timestampMs += this.random.below(20) - 8;
      const made = frame(this.end, this.random.below(120), offsets, this.timestampMs);
      this.log.append(made);
      const { firstOffset, nextOffset } = made;
      this.frames.push({ firstOffset, nextOffset, timestampMs: this.timestampMs, bytes: bytesOf(made.chunks) });
    }
  }

  truncationOffset(): number {
    const isInLog = this.lastOffset >= this.start && this.lastOffset <= this.end;
    if (!this.repeats || !isInLog) this.lastOffset = this.start + this.random.below(this.end - this.start + 1);
    return this.lastOffset;
  }

  /** Frames that a cut at this offset leaves. */
  below(offset: number): ModelFrame[] {
    return this.frames.filter(({ nextOffset }) => nextOffset <= offset);
  }

  cutEnd(offset: number): number {
    return this.below(offset).at(-1)?.nextOffset ?? Math.min(offset, this.frames[0]?.firstOffset ?? this.base);
  }

  /** After a crash: the log must be what the array says, or what an operation under way would have left. */
  async reopenAfterCrash(): Promise<void> {
    const asIs = { start: this.start, durable: this.durableBefore, base: this.base, frames: this.frames };
    if (this.unconfirmed.some(({ durable }) => durable < this.durableBefore)) this.unconfirmed = [];
    const candidates = [asIs, ...this.outcomes, ...this.unconfirmed];
    this.outcomes = [];
    await this.recover();
    const all = await this.bench.clock.until(readAll(this.log));
    const found = [...framesIn(checksummedFrames, all.chunks)];
    const match = candidates.find((candidate) => this.matches(candidate, found));
    expect(
      match,
      `start ${this.log.startOffset}, end ${this.log.endOffset}: none of ${describeCandidates(candidates)}`,
    ).toBeDefined();
    if (match === undefined) return;
    const durable = this.log.durableEndOffset;
    this.unconfirmed = this.lastLoss === 'none' ? candidates.map((candidate) => ({ ...candidate, durable })) : [];
    this.frames = match.frames.filter(({ nextOffset }) => nextOffset <= this.log.endOffset);
    this.base = Math.min(match.base, this.log.endOffset);
    if (this.frames.length === 0) this.base = this.log.endOffset;
    this.start = this.log.startOffset;
  }

  matches(candidate: Run['outcomes'][number], found: { bytes: Uint8Array; firstOffset: number }[]): boolean {
    const { startOffset, endOffset } = this.log;
    const end = candidate.frames.at(-1)?.nextOffset ?? candidate.base;
    if (endOffset < Math.min(candidate.durable, end) || endOffset > end) return false;
    // Retention and truncation of the prefix may have come further than the array knows.
    if (startOffset < Math.min(candidate.start, endOffset)) return false;
    if (startOffset > Math.max(candidate.start, this.maxStart)) return false;
    const kept = candidate.frames.filter(({ nextOffset }) => nextOffset <= endOffset);
    if ((kept.at(-1)?.nextOffset ?? candidate.base) !== endOffset) return false;
    const expected = kept.filter(({ nextOffset }) => nextOffset > startOffset);
    return (
      expected.length === found.length &&
      expected.every(({ bytes }, index) => Buffer.compare(bytes, found[index]?.bytes ?? new Uint8Array()) === 0)
    );
  }

  async checkUnlessCrashed(): Promise<void> {
    try {
      await this.check();
    } catch (error) {
      if (!this.crashed) throw error;
    }
  }

  async check(): Promise<void> {
    const { log } = this;
    expect(log.startOffset).toBe(this.start);
    expect(log.endOffset).toBe(this.end);
    expect(log.durableEndOffset).toBeLessThanOrEqual(log.writtenEndOffset);
    expect(log.writtenEndOffset).toBeLessThanOrEqual(log.endOffset);
    const span = log.endOffset - log.startOffset;
    const fromOffset = log.startOffset + this.random.below(span + 1);
    const maxBytes = this.random.below(700);
    const endOffset = fromOffset + this.random.below(span + 1);
    const minOneFrame = this.random.below(2) === 0;
    const request = { fromOffset, maxBytes, endOffset, minOneFrame, verify: true };
    const read = log.readTail(request) ?? (await this.bench.clock.until(log.read(request)));
    this.checkRead(read, request);
  }

  checkRead(
    read: { chunks: readonly Uint8Array[]; sizeBytes: number; firstOffset: number; nextOffset: number },
    request: { fromOffset: number; maxBytes: number; endOffset: number; minOneFrame: boolean },
  ): void {
    const found = [...framesIn(checksummedFrames, read.chunks)];
    const wanted = this.frames.filter(
      ({ nextOffset }) => nextOffset > request.fromOffset && nextOffset <= request.endOffset,
    );
    for (const [index, { bytes }] of found.entries())
      expect(Buffer.compare(bytes, wanted[index]?.bytes ?? new Uint8Array())).toBe(0);
    expect(read.sizeBytes).toBe(found.reduce((total, { bytes }) => total + bytes.length, 0));
    expect(read.firstOffset).toBe(found[0]?.firstOffset ?? request.fromOffset);
    expect(read.nextOffset).toBe(found.at(-1)?.nextOffset ?? request.fromOffset);
    if (found.length !== 1 || !request.minOneFrame) expect(read.sizeBytes).toBeLessThanOrEqual(request.maxBytes);
    const first = wanted[0];
    if (first !== undefined && (request.minOneFrame || first.bytes.length <= request.maxBytes)) {
      expect(found.length).toBeGreaterThan(0);
    }
  }
}

/** A frame that holds nothing any more, and no timestamp either. */
function emptied({ firstOffset, nextOffset }: ModelFrame): ModelFrame {
  const { chunks } = encodeChecksummedFrame({ firstOffset, count: nextOffset - firstOffset, payload: [] });
  return { firstOffset, nextOffset, timestampMs: -1, bytes: bytesOf(chunks) };
}

function describeCandidates(candidates: Run['outcomes']): string {
  return JSON.stringify(
    candidates.map(({ start, durable, base, frames }) => ({ start, durable, base, end: frames.at(-1)?.nextOffset })),
  );
}

const operations: Record<string, Operation> = {
  async append(run) {
    run.append(1 + run.random.below(8));
  },
  async appendAndWait(run) {
    run.append(1 + run.random.below(8));
    const end = run.end;
    await run.attempt(() => run.log.whenWritten(end));
  },
  async flush(run) {
    const end = run.end;
    if (await run.attempt(() => run.log.flush())) expect(run.log.durableEndOffset).toBeGreaterThanOrEqual(end);
  },
  async passTime(run) {
    await run.bench.clock.advance(run.random.below(30));
  },
  async checkpoint(run) {
    await run.attempt(() => run.log.checkpoint());
  },
  async configure(run) {
    run.policy = policies[run.random.below(3)] ?? policies[0];
    run.log.configure({ sync: run.policy });
  },
  async retain(run) {
    const retentionBytes = run.random.below(3000);
    const { maxStart } = run;
    run.maxStart = Math.max(maxStart, run.end);
    await run.attempt(() => run.log.retain({ nowMs: run.bench.clock.wallTimeMs(), retentionBytes }));
    if (run.crashed) return;
    expect(run.log.startOffset).toBeGreaterThanOrEqual(run.start);
    // Retention that deletes nothing confirms nothing.
    if (run.log.startOffset > run.start) for (const earlier of run.unconfirmed) earlier.start = run.log.startOffset;
    run.start = run.log.startOffset;
    run.maxStart = maxStart;
    if (run.frames.every(({ nextOffset }) => nextOffset <= run.start)) run.base = run.end;
  },
  async truncatePrefix(run) {
    const offset = run.truncationOffset();
    run.maxStart = Math.max(run.maxStart, offset);
    if (!(await run.attempt(() => run.log.truncatePrefix(offset)))) return;
    run.start = Math.max(run.start, offset);
    for (const earlier of run.unconfirmed) earlier.start = run.start;
  },
  async truncateSuffix(run) {
    const offset = run.truncationOffset();
    const end = run.cutEnd(offset);
    const cut = { start: Math.min(run.start, end), durable: end, base: Math.min(run.base, end), frames: run.frames };
    run.outcomes.push(cut);
    if (!(await run.attempt(() => run.log.truncateSuffix(offset)))) return;
    expect(run.log.endOffset).toBe(end);
    run.unconfirmed = [];
    run.frames = run.below(offset);
    if (run.frames.length === 0) run.base = end;
    run.start = Math.min(run.start, end);
  },
  async reset(run) {
    const offset = run.random.below(3) === 0 ? run.random.below(run.end + 1) : run.end + run.random.below(100);
    run.outcomes.push({ start: offset, durable: offset, base: offset, frames: [] });
    if (!(await run.attempt(() => run.log.reset(offset)))) return;
    run.unconfirmed = [];
    run.frames = [];
    run.base = offset;
    run.start = offset;
  },
  async rewrite(run) {
    const sealed = run.log.segments.slice(0, -1);
    const first = sealed[run.random.below(Math.max(1, sealed.length))];
    const last = sealed.findLast(
      ({ baseOffset }) => baseOffset >= (first?.baseOffset ?? 0) && run.random.below(2) === 0,
    );
    if (first === undefined || last === undefined) return;
    const range = { fromOffset: first.baseOffset, endOffset: last.endOffset };
    const isIn = ({ firstOffset }: ModelFrame): boolean =>
      firstOffset >= range.fromOffset && firstOffset < range.endOffset;
    const thinned = run.frames.map((one) => (isIn(one) && run.random.below(2) === 0 ? emptied(one) : one));
    run.outcomes.push({ start: run.start, durable: run.durableBefore, base: run.base, frames: thinned });
    // A power failure may still undo the truncation of a killed process, whether or not it keeps this rewrite.
    const replacements = new Map(run.frames.map((one, index) => [one, thinned[index]]));
    const rewritten = run.unconfirmed.map((earlier) => ({
      ...earlier,
      frames: earlier.frames.map((one) => replacements.get(one) ?? one),
    }));
    run.outcomes.push(...rewritten);
    const appended = run.random.below(4);
    await run.attempt(async () => {
      const rewrite = await run.log.rewrite(range);
      if (rewrite === undefined) throw new Error(`${JSON.stringify([range, run.log.segments])} are no segments`);
      for (const { bytes } of thinned.filter(isIn)) await rewrite.write([bytes]);
      expect(rewrite.nextOffset).toBe(range.endOffset);
      await expect(run.log.rewrite(range)).rejects.toMatchObject({ code: 'LOG_BUSY' });
      if (appended === 0) {
        await rewrite.abort();
        return;
      }
      const reading = run.log.read({ fromOffset: run.log.startOffset, maxBytes: 1000, verify: true });
      const [isReplaced] = await Promise.all([rewrite.commit(), reading]);
      expect(isReplaced).toBe(true);
      run.frames = thinned;
      run.unconfirmed = rewritten;
    });
  },
  async findByTimestamp(run) {
    if (!(await run.attempt(() => run.log.flush()))) return;
    const wanted = run.timestampMs - 100 + run.random.below(150);
    const live = run.frames.filter(({ nextOffset }) => nextOffset > run.start);
    const expected = live.find(({ timestampMs }) => timestampMs >= wanted);
    const latestMs = Math.max(-1, ...live.map(({ timestampMs }) => timestampMs));
    // Emptied frames have no time.
    const latest = latestMs < 0 ? undefined : live.find(({ timestampMs }) => timestampMs === latestMs);
    await run.attempt(async () => {
      expect((await run.log.offsetForTimestamp(wanted))?.firstOffset).toBe(expected?.firstOffset);
      expect((await run.log.latestTimestamp())?.firstOffset).toBe(latest?.firstOffset);
    });
  },
  async closeAndOpen(run) {
    const note = run.random.below(2) === 0 ? `at ${run.end}` : undefined;
    run.log.note = note;
    if (!(await run.attempt(() => run.log.close()))) return;
    if (run.random.below(2) === 0) {
      if (!(await run.attempt(async () => run.journal?.close()))) return;
      run.journal = undefined;
    }
    try {
      expect(await run.open()).toMatchObject({ clean: true });
      // A log that never had anything has no files, and so no note either.
      if (run.frames.length > 0) expect(run.log.note).toBe(note);
    } catch (error) {
      if (!run.crashed) throw error;
    }
  },
  async crash(run) {
    run.crashNow((['none', 'unsynced', 'torn'] as const)[run.random.below(3)] ?? 'none');
  },
  async kill(run) {
    run.crashNow('none');
  },
  async crashSoon(run) {
    run.loss = (['none', 'unsynced', 'torn'] as const)[run.random.below(3)] ?? 'none';
    run.fuse = run.random.below(40);
  },
};

const weights: Record<string, number> = { append: 6, appendAndWait: 6, flush: 2, crashSoon: 2, rewrite: 2 };
const names = Object.keys(operations).flatMap((name) => Array<string>(weights[name] ?? 1).fill(name));

async function step(run: Run, operation: Operation | undefined): Promise<void> {
  run.durableBefore = run.log.durableEndOffset;
  await operation?.(run);
  if (!run.crashed) await run.checkUnlessCrashed();
  if (!run.crashed) {
    run.outcomes = [];
    return;
  }
  // What became durable while the operation ran was promised too.
  if (run.outcomes.length === 0) run.durableBefore = Math.max(run.durableBefore, run.log.durableEndOffset);
  await run.reopenAfterCrash();
  await run.check();
}

const changes = ['appendAndWait', 'truncatePrefix', 'truncateSuffix', 'reset', 'retain', 'rewrite', 'closeAndOpen'];
const idleSteps = ['closeAndOpen', 'closeAndOpen', 'kill', 'checkpoint'];
const calmSteps = names.filter((name) => !name.startsWith('crash'));

/** Kills processes in the middle of a change, lets their successors continue, and then cuts the power. */
async function playKills(seed: number): Promise<void> {
  const run = new Run(seed);
  const { random } = run;
  const pick = (from: readonly string[]) => operations[from[random.below(from.length)] ?? ''];
  const some = async (from: readonly string[], limit: number): Promise<void> => {
    for (let left = random.below(limit); left > 0; left--) await step(run, pick(from));
  };
  await run.open();
  for (let round = 0; round < 3; round++) {
    await some(calmSteps, 10);
    for (let kills = 1 + random.below(2); kills > 0; kills--) {
      const change = pick(changes);
      run.loss = 'none';
      run.burnsOnSyncs = random.below(3) > 0;
      run.fuse = random.below(run.burnsOnSyncs ? 5 : 25);
      await step(run, change);
      run.fuse = Number.POSITIVE_INFINITY;
      await some(idleSteps, 3);
      run.repeats = true;
      if (random.below(2) === 0) await step(run, change);
      run.repeats = false;
    }
    await some(calmSteps, 3);
    if (random.below(2) === 0) await step(run, operations['flush']);
    await step(run, async () => run.crashNow(random.below(2) === 0 ? 'unsynced' : 'torn'));
  }
}

async function play(seed: number, steps: readonly string[]): Promise<void> {
  const run = new Run(seed);
  await run.open();
  for (const name of steps) await step(run, operations[name]);
  run.fuse = Number.POSITIVE_INFINITY;
  await run.bench.clock.until(run.log.close());
  if (run.journal === undefined) return;
  await run.bench.clock.until(run.journal.close());
  expect(await run.bench.disk.stat('/data/journal')).toBeUndefined();
}

/** The checkpoint after the truncation equals the one before the append, to which a closing mark refers that names a removed segment. */
const truncatedToItsCheckpoint: [number, string[]] = [
  395405904,
  [
    ...['passTime', 'configure', 'append', 'passTime', 'append'],
    ...['closeAndOpen', 'truncateSuffix', 'crash', 'append'],
  ],
];

/** Retention moves the start, and then a power failure undoes the truncation of a killed process. */
const retainedBeforeAnUndoneTruncation = 1194654391;

/** The same with a rewrite of an earlier segment. */
const rewrittenBeforeAnUndoneTruncation = 677568853;

const numRuns = seedCount(10, 1000);

describe('the log against an array', () => {
  it('holds through any row of operations, crashes and losses of power', async () => {
    await fc.assert(fc.property(fc.nat(), fc.array(fc.constantFrom(...names), { minLength: 5, maxLength: 60 }), play), {
      numRuns,
      examples: [truncatedToItsCheckpoint],
    });
  });

  it('holds through a loss of power after processes were killed', async () => {
    await fc.assert(fc.property(fc.noShrink(fc.nat()), playKills), {
      numRuns,
      examples: [[retainedBeforeAnUndoneTruncation], [rewrittenBeforeAnUndoneTruncation]],
    });
  });
});
