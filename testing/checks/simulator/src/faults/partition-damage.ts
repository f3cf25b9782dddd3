import { batchLastOffset, KafkaError, nextBatch } from '@streambus/kafka';
import { readWholeFile } from '@streambus/runtime';
import type { MemoryDisk } from '@streambus/runtime/testing';
import type { Member } from '../cluster/member.ts';
import { byteAt, type CopiedEntry, cutFile, flipByte, namesIn, removeForGood, restore } from '../disk/damage.ts';
import type { FaultContext } from './fault-context.ts';

/** A replica on a disk. */
interface StoredReplica {
  readonly label: string;
  readonly directory: string;
}

/** What a damage did, and how to see whether it is still there: the metadata may yet tell of a replica as it was before. */
interface Done {
  readonly text: string;
  readonly isThere?: () => Promise<boolean>;
}

type Below = (bound: number) => number;

/** Whether a broker can notice that it has lost its records from an offset on. */
type CanTell = (fromOffset: number) => boolean;

/** Damages one stored replica. @returns undefined where there is nothing that it could take */
export type PartitionDamage = (
  disk: MemoryDisk,
  directory: string,
  below: Below,
  canTell: CanTell,
) => Promise<Done | undefined>;

/** Its directory is gone. */
export const loseDirectory: PartitionDamage = async (disk, directory) => {
  await removeForGood(disk, directory);
  return {
    text: directory,
    isThere: async () => !(await namesIn(disk, directory)).some((name) => name.endsWith('.log')),
  };
};

/** A segment is gone, the newest as often as all others. */
export const loseSegment: PartitionDamage = async (disk, directory, below, canTell) => {
  const path = await anySegment(disk, directory, below);
  if (path === undefined || !canTell(baseOffsetOf(path))) return undefined;
  await removeForGood(disk, path);
  return { text: path, isThere: async () => (await disk.stat(path)) === undefined };
};

/** A file that describes the segments is gone, or has a flipped bit. */
export const loseIndex: PartitionDamage = async (disk, directory, below) => {
  const names = (await namesIn(disk, directory)).filter((name) => !name.endsWith('.log'));
  const name = names[below(Math.max(1, names.length))];
  if (name === undefined) return undefined;
  const path = `${directory}/${name}`;
  const sizeBytes = (await disk.stat(path))?.sizeBytes ?? 0;
  if (sizeBytes === 0 || below(2) === 0) {
    await removeForGood(disk, path);
    return { text: path };
  }
  const position = below(sizeBytes);
  await flipByte(disk, path, position, 1 << below(8));
  return { text: `${path} at ${position}` };
};

/** A segment ends early. */
export const truncateSegment: PartitionDamage = async (disk, directory, below, canTell) => {
  const path = await anySegment(disk, directory, below);
  const sizeBytes = path === undefined ? 0 : ((await disk.stat(path))?.sizeBytes ?? 0);
  if (path === undefined || sizeBytes === 0) return undefined;
  const left = below(sizeBytes);
  if (!canTell(await offsetAt(disk, path, left))) return undefined;
  await cutFile(disk, path, left);
  const isThere = async (): Promise<boolean> => ((await disk.stat(path))?.sizeBytes ?? 0) <= left;
  return { text: `${path} at ${left} of ${sizeBytes}`, isThere };
};

/** A byte of a segment is another. It may go unnoticed until it is read. */
export const flipSegment: PartitionDamage = async (disk, directory, below, canTell) => {
  const path = await anySegment(disk, directory, below);
  const sizeBytes = path === undefined ? 0 : ((await disk.stat(path))?.sizeBytes ?? 0);
  if (path === undefined || sizeBytes === 0) return undefined;
  const position = below(sizeBytes);
  if (!canTell(await offsetAt(disk, path, position))) return undefined;
  const flipped = await flipByte(disk, path, position, 1 << below(8));
  return { text: `${path} at ${position}`, isThere: async () => (await byteAt(disk, path, position)) === flipped };
};

/** Its files are as they were when the copy was made. */
export function restoreDirectory(copy: readonly CopiedEntry[]): PartitionDamage {
  return async (disk, directory, _below, canTell) => {
    const entries = copy.filter(({ path }) => path.startsWith(`${directory}/`));
    const last = entries.findLast(({ path }) => path.endsWith('.log'));
    const endOffset = last?.content === undefined ? 0 : offsetIn(last.path, last.content, last.content.length);
    if (!canTell(endOffset)) return undefined;
    if (entries.length === 0) await removeForGood(disk, directory);
    else await restore(disk, directory, entries);
    return { text: `${directory} as it was up to offset ${endOffset}` };
  };
}

/**
 * Damages replicas on one disk: each for which another one is whole, with this chance.
 *
 * @returns what was damaged
 */
export async function damageReplicas(
  { random, replicas }: FaultContext,
  member: Member,
  damage: PartitionDamage,
  percent: number,
): Promise<readonly string[]> {
  const draw = random.fork();
  const below: Below = (bound) => draw.below(bound);
  const done: string[] = [];
  await replicas.refresh();
  await member.disk.instantly(async (disk) => {
    for (const { label, directory } of await storedReplicas(disk)) {
      if (below(100) >= percent || !replicas.maySpare(member.id, label)) continue;
      const canTell: CanTell = (fromOffset) => replicas.canTell(member.id, label, fromOffset);
      const found = await damage(disk, directory, below, canTell);
      if (found === undefined) continue;
      const { text, isThere } = found;
      replicas.damage(member.id, label, isThere && (() => member.disk.instantly(isThere)));
      done.push(text);
    }
  });
  if (done.length > 0) member.blemishes.losses++;
  return done;
}

/** Directory of all partitions of a broker. */
export const topicsDirectory = '/data/topics';

/** The replicas that have a directory on a disk. */
export async function storedReplicas(disk: MemoryDisk): Promise<readonly StoredReplica[]> {
  const found: StoredReplica[] = [];
  for (const topic of await namesIn(disk, topicsDirectory)) {
    for (const id of await namesIn(disk, `${topicsDirectory}/${topic}`)) {
      const directory = `${topicsDirectory}/${topic}/${id}`;
      for (const name of await namesIn(disk, directory)) {
        found.push({ label: `${topic}-${name}`, directory: `${directory}/${name}` });
      }
    }
  }
  return found;
}

async function anySegment(disk: MemoryDisk, directory: string, below: Below): Promise<string | undefined> {
  const names = (await namesIn(disk, directory)).filter((name) => name.endsWith('.log'));
  const name = below(2) === 0 ? names.at(-1) : names[below(Math.max(1, names.length))];
  return name && `${directory}/${name}`;
}

function baseOffsetOf(path: string): number {
  return Number.parseInt(path.slice(path.lastIndexOf('/') + 1), 10);
}

/** The offset of the batch at a byte of a segment; that of the first damaged one where there is one before. */
async function offsetAt(disk: MemoryDisk, path: string, position: number): Promise<number> {
  return offsetIn(path, await readWholeFile(disk, path), position);
}

function offsetIn(path: string, bytes: Uint8Array, position: number): number {
  let offset = baseOffsetOf(path);
  try {
    for (let at = nextBatch(bytes, 0), before = 0; at <= position; before = at, at = nextBatch(bytes, at)) {
      offset = batchLastOffset(bytes, before) + 1;
    }
  } catch (thrown) {
    if (!(thrown instanceof KafkaError)) throw thrown;
  }
  return offset;
}
