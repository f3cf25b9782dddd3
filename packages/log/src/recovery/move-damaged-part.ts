import { posix } from 'node:path';
import {
  checkArgument,
  type Disk,
  DiskError,
  defineOptions,
  directoryOf,
  is,
  makeDurableDirectory,
  type OptionsReader,
  parentDirectory,
  replaceFile,
  type WithDefaults,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import { LogError } from '../context/errors.ts';
import { invalidOption, optionalPath, path as pathSchema } from '../context/option-schemas.ts';
import { type Checkpoint, checkpointFileName, encodeCheckpoint, loadCheckpoint } from './checkpoint.ts';

/** The file and the position where the damage of a log starts: {@link LogError.file} and {@link LogError.position}. */
export interface LogDamage {
  readonly file: string | undefined;
  readonly position: number;
}

export interface MoveDamagedPartOptions {
  /** The directory of the log. */
  readonly directory?: string;
  /** @deprecated Use {@link directory}. */
  readonly folder?: string;
  readonly damage: LogDamage;
  /** The directory that receives the files. It is created if it is missing; existing files in it are kept. */
  readonly to: string;
}

const readOptions: OptionsReader<
  MoveDamagedPartOptions,
  { readonly damage: WithDefaults<LogDamage, 'file'>; readonly to: string }
> = defineOptions(
  'moveDamagedPart',
  () =>
    z.object({
      directory: optionalPath(),
      folder: optionalPath(),
      damage: z.looseObject({ file: optionalPath(), position: z._default(z.custom<number>(...is.integer(0)), 0) }),
      to: pathSchema(),
    }),
  invalidOption,
);

const copiedBytes = 1024 * 1024;

/**
 * Moves the damaged part of a log to another directory, so that the frames before it can be opened. Nothing is deleted.
 * If the damage has no known position in a segment, all files are moved.
 *
 * The log must be closed. After a crash, call it again: the remaining files are the start of the log at every moment.
 *
 * @throws DiskError
 */
export async function moveDamagedPart(disk: Disk, options: MoveDamagedPartOptions): Promise<void> {
  checkArgument('disk', disk, is.disk);
  const { damage, to } = readOptions(options);
  const { file, position } = damage;
  const directory = directoryOf('moveDamagedPart', options, invalidOption);
  // Files that exist in both are taken for copies, and removed from the log.
  if (posix.relative(directory, to) === '')
    throw invalidOption(`to is ${to}, the directory of the log; it must be another`);
  if ((await disk.stat(directory)) === undefined) return;
  if (!(await makeDurableDirectory(disk, to))) await disk.syncDirectory(parentDirectory(to));
  const isInLog = file !== undefined && posix.relative(directory, posix.dirname(file)) === '';
  const damagedName = isInLog ? posix.basename(file) : undefined;
  // All other files can be rebuilt from the segments.
  const damagedFrom = file === undefined ? 0 : (baseOffsetOf(damagedName ?? '') ?? Number.POSITIVE_INFINITY);
  const isCut = /\.log$/.test(damagedName ?? '') && position > 0 && (await disk.stat(`${file}`)) !== undefined;
  const isShortened = await shortenCheckpoint(disk, { directory, to, damagedFrom, isCut });
  const names = (await disk.list(directory)).filter(({ kind }) => kind === 'file').map(({ name }) => name);
  const stays = (name: string): boolean => {
    const baseOffset = baseOffsetOf(name);
    if (name === checkpointFileName) return isShortened;
    return name === 'lock' || (isCut && name === damagedName) || (baseOffset !== undefined && baseOffset < damagedFrom);
  };
  // The last segment is moved first, so that a crash leaves no gap.
  for (const name of names.filter((each) => !stays(each)).sort(lastFirst)) {
    // A file of this name was kept after earlier damage. Do not overwrite it, because it has more frames.
    if ((await disk.stat(`${to}/${name}`)) !== undefined) await disk.remove(`${directory}/${name}`);
    else await disk.rename(`${directory}/${name}`, `${to}/${name}`);
  }
  if (isCut) {
    await copyUnlessThere(disk, `${directory}/${damagedName}`, `${to}/${damagedName}`);
    await truncate(disk, `${directory}/${damagedName}`, position);
  }
  await disk.syncDirectory(to);
  await disk.syncDirectory(directory);
}

/**
 * Keeps the segments before the damage in the checkpoint. Without it, the loss of one of them before the next
 * checkpoint would go unnoticed.
 *
 * @returns whether there is a checkpoint
 */
async function shortenCheckpoint(
  disk: Disk,
  {
    directory,
    to,
    damagedFrom,
    isCut,
  }: { readonly directory: string; readonly to: string; readonly damagedFrom: number; readonly isCut: boolean },
): Promise<boolean> {
  const path = `${directory}/${checkpointFileName}`;
  const checkpoint = await readableCheckpoint(disk, path);
  if (checkpoint === undefined) return false;
  const segments = checkpoint.segments
    .filter(({ baseOffset }) => baseOffset < damagedFrom || (isCut && baseOffset === damagedFrom))
    .map((segment) =>
      segment.baseOffset < damagedFrom
        ? segment
        : { ...segment, sizeBytes: 0, endOffset: segment.baseOffset, maxTimestampMs: -1 },
    );
  if (segments.length === 0) return false;
  await copyUnlessThere(disk, path, `${to}/${checkpointFileName}`);
  await replaceFile(disk, path, encodeCheckpoint({ ...checkpoint, segments }).bytes);
  return true;
}

async function readableCheckpoint(disk: Disk, path: string): Promise<Checkpoint | undefined> {
  try {
    return (await loadCheckpoint(disk, path))?.checkpoint;
  } catch (thrown) {
    if (thrown instanceof LogError || thrown instanceof DiskError) return undefined;
    throw thrown;
  }
}

/** Sorts segment files by descending offset, after all other files. */
function lastFirst(one: string, other: string): number {
  const [oneBase, otherBase] = [one, other].map((name) => baseOffsetOf(name) ?? Number.POSITIVE_INFINITY);
  return oneBase === otherBase ? 0 : Number(otherBase) - Number(oneBase);
}

/** The base offset in the name of a segment or an index file. */
function baseOffsetOf(name: string): number | undefined {
  const [, digits] = /^(\d{20})\./.exec(name) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

async function copyUnlessThere(disk: Disk, from: string, to: string): Promise<void> {
  if ((await disk.stat(to)) !== undefined) return;
  const unfinished = `${to}.copying`;
  const source = await disk.open(from, 'read');
  try {
    await disk.remove(unfinished);
    const target = await disk.open(unfinished, 'create');
    try {
      const piece = new Uint8Array(copiedBytes);
      for (let at = 0; ;) {
        const length = await source.read(piece, at);
        if (length === 0) break;
        await target.write([piece.subarray(0, length)], at);
        at += length;
      }
      await target.sync();
    } finally {
      await target.close();
    }
  } finally {
    await source.close();
  }
  await disk.rename(unfinished, to);
  await disk.syncDirectory(parentDirectory(to));
}

async function truncate(disk: Disk, path: string, sizeBytes: number): Promise<void> {
  const file = await disk.open(path, 'write');
  try {
    await file.truncate(sizeBytes);
    await file.sync();
  } finally {
    await file.close();
  }
}
