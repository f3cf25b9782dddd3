import type { Disk } from '@streambus/runtime';
import { dayMs } from '../../product/setup/product-traits.ts';
import { firstLocation } from '../../product/stage/stage.ts';
import type { YearKind } from '../../setup/year-kinds.ts';
import type { Machines } from '../machines/machines.ts';
import { type Lifetime, valuesIn } from '../model/lifetimes.ts';
import { rules, type Year } from '../model/year.ts';

/** Cleaners, uploads and leader changes take ordinary time, of which a day has little. */
const slackMs = 3 * dayMs;
/** The backup has the records of up to a day in one object. */
const objectMs = dayMs;
/** It lists the unneeded objects every 6 hours. */
const listedAfterMs = objectMs + dayMs;
/** It keeps a listed object for the restore points of a week. */
const backupRetentionMs = 7 * dayMs;
/** The default of `backup.max.delay.ms`. It is ordinary time, and so can span more days than `slackMs`. */
const maxUploadDelayUs = 30_000_000;
/** That delay in days of six ordinary seconds. A partition needs all of it only when its leader changes. */
const handoverMs = 5 * dayMs;

type Files = ReadonlyMap<string, Uint8Array>;

/** A disk or the backup. */
interface Place {
  readonly name: string;
  readonly files: Files;
  readonly outcome: YearKind;
  readonly leavesMs: (lifetime: Lifetime) => number;
  /** The ordinary time that a new value may take to arrive. */
  readonly arrivesWithinUs?: number;
  /** The paths that may have deleted values. */
  readonly retained?: readonly string[];
}

/** Looks for the values of the model in the bytes of all disks and of the backup, and keeps track of their sizes. */
export class StorageAudit {
  readonly #year: Year;
  readonly #machines: Machines;
  /** By what is measured, its size on each audited day. */
  readonly #sizes = new Map<string, Map<number, number>>();

  constructor(year: Year, machines: Machines) {
    this.#year = year;
    this.#machines = machines;
  }

  async run(): Promise<void> {
    const { site, stage } = this.#year;
    const running = site.members.filter(({ alive }) => alive);
    for (const { id, name, disk } of running) {
      const files = await disk.instantly((memory) => readFiles(memory, '/data'));
      const leavesMs = (one: Lifetime): number => this.#leavesDiskMs(id, one);
      this.#check({ name: `the disk of ${name}`, files, outcome: 'values gone from disks', leavesMs });
    }
    const objects = Array.from(stage.store.bucket(firstLocation), ([key, { bytes }]) => [key, bytes] as const);
    // Keys sort newest first.
    const keys = objects.map(([key]) => key).sort();
    const stopped = site.members.filter(({ alive }) => !alive);
    this.#check({
      name: 'the backup',
      files: new Map(objects),
      outcome: 'values gone from the backup',
      leavesMs: (one) => this.#leavesBackupMs(one),
      arrivesWithinUs: maxUploadDelayUs,
      // A restore needs the last upload of each broker.
      retained: stopped.flatMap(({ id }) => keys.find((key) => key.includes(`/recent/${id}/`)) ?? []),
    });
  }

  /** The longest retention has filled its topic after a third of a year, so the last third needs no more than the others. */
  checkSizes(days: number): void {
    if (days < 360) return;
    for (const [what, byDay] of this.#sizes) {
      const [first = 0, second = 0, last = 0] = [0, 1, 2].map((third) =>
        Math.max(...[...byDay].filter(([day]) => Math.floor((3 * day) / days) === third).map(([, size]) => size)),
      );
      this.#year.stage.trace.line('sizes', `${what}: ${[...byDay.values()].join(' ')}`);
      const before = Math.max(first, second);
      if (last > 1.3 * before) this.#year.violated(rules.level, what, `have grown from ${before} to ${last}`);
    }
  }

  /**
   * A broker that was stopped fetches records at its return, and the age of their segment counts from then.
   *
   * @param laterMs - asks about a record like this one that was written so much later
   */
  #leavesDiskMs(id: number, lifetime: Lifetime, laterMs = 0): number {
    const { writtenMs, endedMs = writtenMs, deletedMs, lingersMs, heldDuring } = lifetime;
    const lateMs = this.#machines.runningAt(id, endedMs + laterMs) - endedMs;
    const dueMs = deletedMs + lateMs + lingersMs;
    return this.#machines.runningAt(id, heldDuring?.runningAt(dueMs) ?? dueMs);
  }

  /** The backup follows the leader's disk, and any running broker may lead. */
  #leavesBackupMs(lifetime: Lifetime): number {
    const ids = this.#year.site.members.filter(({ alive }) => alive).map(({ id }) => id);
    const afterShutdown = (atMs: number): number => Math.min(...ids.map((id) => this.#machines.runningAt(id, atMs)));
    const uploadedMs = (fromMs: number): number => {
      const dueMs = afterShutdown(fromMs + listedAfterMs);
      return this.#machines.hasStoppedOrStarted(fromMs - handoverMs, dueMs) ? afterShutdown(dueMs + handoverMs) : dueMs;
    };
    // An object stays until its last record has left. A broker that stops in between fetches only that one late.
    const writtenMs = lifetime.endedMs ?? lifetime.writtenMs;
    const lateMs = uploadedMs(writtenMs) - writtenMs - listedAfterMs;
    const lastLeftMs = Math.max(...ids.map((id) => this.#leavesDiskMs(id, lifetime, lateMs + objectMs)));
    // The object is listed as unneeded only after the leader has uploaded its new start offset.
    return afterShutdown(uploadedMs(lastLeftMs - objectMs) + backupRetentionMs);
  }

  #check({ name, files, outcome, leavesMs, arrivesWithinUs = 0, retained = [] }: Place): void {
    const year = this.#year;
    const { nowMs } = year;
    const paths = new Map<string, string>();
    for (const [path, bytes] of files)
      for (const value of valuesIn(bytes)) if (!paths.has(value) || !retained.includes(path)) paths.set(value, path);
    const { returnedMs } = this.#machines;
    for (const [value, lifetime] of year.lifetimes.byValue) {
      const { writtenMs, writtenUs, keptUntilMs, deletedMs } = lifetime;
      const path = paths.get(value);
      const subject = `${name}, for ${value.replace(/[^a-z]/g, '')},`;
      const isDue =
        nowMs > Math.max(writtenMs, returnedMs) + slackMs && year.stage.world.nowUs >= writtenUs + arrivesWithinUs;
      if (path === undefined && isDue && nowMs < keptUntilMs - 60_000)
        year.violated(rules.kept, subject, `lacks ${value} of day ${year.dayOf(writtenMs)}`);
      if (nowMs < Math.max(leavesMs(lifetime), returnedMs) + slackMs) continue;
      if (path === undefined) year.stage.count(outcome);
      else if (!retained.includes(path))
        year.violated(rules.deleted, subject, `${path} has ${value}, deleted on day ${year.dayOf(deletedMs)}`);
    }
    if (year.day % 60 === 0)
      year.stage.trace.line('sizes', `${name} on day ${year.day}: ${describeDirectories(files)}`);
    this.#measure(`the files of ${name}`, files.size);
    this.#measure(
      `the bytes of ${name}`,
      [...files.values()].reduce((sum, { length }) => sum + length, 0),
    );
  }

  #measure(what: string, size: number): void {
    const byDay = this.#sizes.get(what) ?? new Map<number, number>();
    this.#sizes.set(what, byDay.set(this.#year.day, size));
  }
}

/** The number of files and their bytes in each directory, to see what has grown. */
function describeDirectories(files: Files): string {
  const byDirectory = new Map<string, readonly [files: number, bytes: number]>();
  for (const [path, { length }] of files) {
    const directory = path
      .split('/')
      .slice(0, -1)
      .slice(0, path.startsWith('/') ? 4 : 2)
      .join('/');
    const [count, bytes] = byDirectory.get(directory) ?? [0, 0];
    byDirectory.set(directory, [count + 1, bytes + length]);
  }
  return Array.from(byDirectory, ([directory, sizes]) => `${directory} ${sizes.join('/')}`).join(', ');
}

async function readFiles(disk: Disk, directory: string, files = new Map<string, Uint8Array>()): Promise<Files> {
  for (const { name, kind } of await disk.list(directory)) {
    const path = `${directory}/${name}`;
    if (kind === 'directory') {
      await readFiles(disk, path, files);
      continue;
    }
    const file = await disk.open(path, 'read');
    const bytes = new Uint8Array(await file.size());
    await file.read(bytes, 0);
    await file.close();
    files.set(path, bytes);
  }
  return files;
}
