import {
  createLogResources,
  type Journal,
  type JournalOptions,
  type LogObserver,
  type LogOptions,
  type LogResources,
  type LogResourcesDependencies,
  type OpenedLog,
  openJournal,
  openLog,
} from '@streambus/log';
import { type DiskErrorCode, type Logger, silentLogger } from '@streambus/runtime';
import { createManualClock, createSeededRandom, type ManualClock } from '@streambus/runtime/testing';
import { expect } from 'vitest';
import { type DiskCall, SteppedDisk, type Survivors } from './stepped-disk.ts';
import { describeCall, describeError, shortened } from './trace-text.ts';
import { type Allowed, type Contents, contentsOf, TrackedLog, violationOf } from './tracked-log.ts';

const journalOptions = { directory: '/journal', root: '/logs', fileBytes: 65_536, maxWriteBytes: 1500, lock: false };

export interface MachineOptions {
  /** The power failures to try after each step. */
  readonly losses: readonly Survivors[];
  /** Fails the recorded disk call with this number. */
  readonly fault?: { readonly step: number; readonly code: DiskErrorCode };
}

/** The files after a power failure, and what was promised at each moment that leaves these. */
interface Image {
  readonly disk: SteppedDisk;
  readonly promises: { readonly log: TrackedLog; readonly allowed: Allowed; readonly line: number }[];
}

/**
 * Runs logs on a {@link SteppedDisk}. It completes the latest disk call first, so everything overtakes a call that is
 * not awaited. After {@link record}, it writes a trace and tries a power failure at each line.
 */
export class Machine {
  disk: SteppedDisk = new SteppedDisk();
  clock: ManualClock = createManualClock({ monotonicMs: 1000 });
  journal: Journal | undefined;
  resources: LogResources | undefined;
  readonly trace: string[] = [];
  /** The number of recorded disk calls that could have failed. */
  steps = 0;
  /** Whether the scenario holds or fails a particular disk call, which another fault could prevent. */
  isScripted = false;
  readonly #options: MachineOptions;
  readonly #random = createSeededRandom(1);
  readonly #logs: TrackedLog[] = [];
  readonly #images = new Map<string, Image>();
  readonly #unexpected: unknown[] = [];
  readonly #logger: Logger = {
    ...silentLogger,
    warn: (_, message) => this.note(`! warning: ${message.split(/[,;:]/)[0]}`),
    error: (_, message) => this.note(`! error: ${message.split(/[,;:]/)[0]}`),
  };
  #isRecording = false;
  #hasHadJournal = false;
  #ready: DiskCall[] = [];
  #rules: { readonly prefix: string; skip: number; take(call: DiskCall): void }[] = [];
  #unfinished = new Set<{ readonly label: string }>();

  constructor(options: MachineOptions) {
    this.#options = options;
    this.disk.onCall = (call) => this.#onCall(call);
  }

  /** Ends the preparation of a scenario. */
  record(): void {
    this.#isRecording = true;
  }

  /** Leaves steps out of the trace. */
  async skip(summary: string, steps: () => Promise<unknown>): Promise<void> {
    const wasRecording = this.#isRecording;
    this.#isRecording = false;
    await steps();
    this.#isRecording = wasRecording;
    this.note(`- ${summary}`);
  }

  /** Opens a log with frames of 52 bytes. A segment takes three of them, unless there is a journal. */
  async log(frames = 0, options: LogOptions = {}): Promise<TrackedLog> {
    const defaults = { lock: false, ...(this.journal === undefined && { segmentBytes: 156 }) };
    const log = new TrackedLog(this, 'abcdef'.charAt(this.#logs.length), { ...defaults, ...options });
    this.#logs.push(log);
    await log.open();
    if (frames > 0) await log.append(frames);
    return log;
  }

  /** Makes the logs of this process share resources. */
  share(dependencies: LogResourcesDependencies = {}): void {
    this.resources = createLogResources({ disk: this.disk, ...dependencies });
  }

  openJournal(options: Partial<JournalOptions> = {}, space: LogResourcesDependencies = {}): Promise<void> {
    this.#hasHadJournal = true;
    return this.call('openJournal()', async () => {
      const ports = { disk: this.disk, clock: this.clock, random: this.#random, logger: this.#logger };
      const { journal, recovery } = await openJournal({ ...journalOptions, strict: true, ...options }, ports);
      this.journal = journal;
      this.share({ journal, ...space });
      journal.start();
      return JSON.stringify(recovery);
    });
  }

  closeJournal(): Promise<void> {
    return this.call('journal.close()', () => this.journal?.close());
  }

  openLog(options: LogOptions, observer: LogObserver): Promise<OpenedLog> {
    const { disk, clock, resources } = this;
    return openLog(options, { disk, clock, observer, logger: this.#logger, ...(resources && { resources }) });
  }

  /**
   * Suspends the next disk call that begins like this in the trace. A `$` matches its end.
   *
   * @returns a function that completes or fails the call
   */
  hold(prefix: string, skip = 0): (fault?: DiskErrorCode) => Promise<void> {
    let held: DiskCall | undefined;
    const take = (call: DiskCall): void => {
      held = call;
      this.note(`(${call.label} begins)`);
    };
    this.#rules.push({ prefix, skip, take });
    return (fault) => {
      this.#complete(held ?? expect.unreachable(`no call of ${prefix} in\n${this.trace.join('\n')}`), fault);
      return this.#run();
    };
  }

  failNext(prefix: string, code: DiskErrorCode = 'DISK_IO', skip = 0): void {
    this.#rules.push({ prefix, skip, take: (call) => this.#complete(call, code) });
  }

  async advance(durationMs: number): Promise<void> {
    this.note(`- ${durationMs} ms pass`);
    await this.clock.advance(durationMs);
    await this.#run();
  }

  kill(): void {
    this.#restart(this.disk.afterKill(), 'the process is killed');
  }

  losePower(): void {
    this.#restart(this.disk.afterPowerLoss({ names: 'synced', contents: 'synced' }), 'the power fails');
  }

  /** Starts an action, and runs until nothing can proceed. */
  async call(label: string, action: () => unknown): Promise<void> {
    const call = { label };
    this.#unfinished.add(call);
    this.note(`> ${label}`);
    const stepsBefore = this.steps;
    let hasFailed = false;
    const end = (result: unknown): void => {
      this.#unfinished.delete(call);
      // A checkpoint that is saved in the background has its own line, and closing one after a read is never awaited.
      const calls = this.#ready.filter((one) => !/^close .*checkpoint$|^remove .*checkpoint\.tmp$/.test(one.label));
      const running = calls.map((one) => one.label.split(' ', 2).join(' ')).join(', ');
      this.note(`< ${label}: ${result ?? 'ok'}${running && `, before ${running}`}`);
    };
    (async () => action())().then(end, (error: unknown) => {
      hasFailed = true;
      if (describeError(error) === undefined) this.#unexpected.push(error);
      end(describeError(error));
    });
    await this.#run();
    const { step = -1 } = this.#options.fault ?? {};
    // The rest of the scenario needs what this call opens.
    if (hasFailed && label.includes('open') && step >= stepsBefore && step < this.steps) await this.call(label, action);
  }

  note(line: string): void {
    if (!this.#isRecording) return;
    this.trace.push(line);
    this.#takeImages();
  }

  /** Checks that the logs still work, that they release everything, and that no power failure breaks a promise. */
  async finish(): Promise<void> {
    this.#isRecording = false;
    const unusedRules = this.#rules.splice(0).map(({ prefix }) => prefix);
    for (const log of this.#logs.filter(({ isOpen, isChecked }) => isOpen && isChecked)) await this.#useAgain(log);
    this.#takeImages();
    for (const log of this.#logs) if (log.isOpen) await log.close();
    await this.closeJournal();
    const { tailCacheBytes = 0, indexCacheBytes = 0 } = this.resources ?? {};
    const held = { files: this.disk.openFiles, timers: this.clock.pendingTimers, tailCacheBytes, indexCacheBytes };
    const problems = [
      ...this.#unexpected,
      ...unusedRules.map((prefix) => `no call of ${prefix}`),
      ...Array.from(this.#unfinished, ({ label }) => `${label} does not end`),
      ...Array.from(this.disk.locks, (path) => `${path} is still locked`),
      ...Object.entries(held).flatMap(([name, count]) => (count === 0 ? [] : `${count} ${name} are left`)),
    ];
    for (const image of this.#images.values()) await this.#verify(image);
    if (problems.length > 0) this.#fail(problems.join('; '));
  }

  async #useAgain(tracked: TrackedLog): Promise<void> {
    if (tracked.log.failure !== undefined) {
      await tracked.close();
      await tracked.open();
    }
    const { log } = tracked;
    const end = log.endOffset + 1;
    await tracked.append();
    await tracked.flush();
    const violation = violationOf(await contentsOf(log), { ...tracked.allowed, minEnd: end });
    if (violation !== undefined) this.#fail(`${violation} after one more append`);
  }

  #takeImages(): void {
    // The run without a fault has checked the steps before it.
    if (this.steps <= (this.#options.fault?.step ?? -1)) return;
    const line = this.trace.length;
    const promises = this.#logs.filter((log) => log.isChecked).map((log) => ({ log, allowed: log.allowed, line }));
    if (promises.length === 0) return;
    for (const loss of this.#options.losses) {
      const key = this.disk.fingerprint(loss, /index$|checkpoint\.tmp$|lock/);
      const image = this.#images.get(key) ?? { disk: this.disk.afterPowerLoss(loss), promises: [] };
      image.promises.push(...promises);
      this.#images.set(key, image);
    }
  }

  async #verify({ disk, promises }: Image): Promise<void> {
    const ports = { disk, clock: this.clock };
    if (this.#hasHadJournal) await this.clock.until(openJournal(journalOptions, ports));
    const found = new Map<TrackedLog, Contents>();
    for (const { log, allowed, line } of promises) {
      const fail = (problem: unknown): never => this.#fail(`after a power failure, in ${log.name}: ${problem}`, line);
      const recover = async (): Promise<Contents> => contentsOf((await openLog(log.options, ports)).log);
      const contents = found.get(log) ?? (await recover().catch(fail));
      found.set(log, contents);
      const violation = violationOf(contents, allowed);
      if (violation !== undefined) fail(violation);
    }
  }

  #fail(problem: string, line?: number): never {
    throw new Error(shortened(`${problem}\n${this.trace.slice(0, line).join('\n')}`));
  }

  #restart(disk: SteppedDisk, reason: string): void {
    this.disk.onCall = () => {};
    disk.onCall = (call) => this.#onCall(call);
    [this.disk, this.journal, this.resources] = [disk, undefined, undefined];
    this.clock = createManualClock({ wallTimeMs: this.clock.wallTimeMs(), monotonicMs: 1000 });
    [this.#ready, this.#unfinished] = [[], new Set()];
    for (const log of this.#logs) log.isOpen = false;
    this.note(`- ${reason}`);
  }

  #onCall(call: DiskCall): void {
    const rule = this.#rules.find((one) => `${shortened(call.label)}$`.startsWith(one.prefix) && one.skip-- === 0);
    if (rule !== undefined) {
      this.#rules = this.#rules.filter((other) => other !== rule);
      this.isScripted ||= this.#isRecording;
      rule.take(call);
    } else if (this.#isRecording) this.#ready.push(call);
    else call.complete();
  }

  async #run(): Promise<void> {
    for (;;) {
      await this.clock.settle();
      const call = this.#ready.pop();
      if (call === undefined) return;
      const { fault } = this.#options;
      const fails = !/^(close|unlock)/.test(call.label) && this.steps++ === fault?.step;
      this.#complete(call, fails ? fault?.code : undefined);
    }
  }

  #complete(call: DiskCall, fault: DiskErrorCode | undefined): void {
    const hasEffect = call.complete(fault);
    if (fault !== undefined) this.note(`${describeCall(call)} fails with ${fault}`);
    else if (hasEffect) this.note(describeCall(call));
  }
}
