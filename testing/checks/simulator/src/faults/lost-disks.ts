import type { DiskLoss } from '@streambus/runtime/testing';
import type { Member } from '../cluster/member.ts';
import { type CopiedEntry, copyOf, cutFile, flipByte, namesIn, removeForGood, restore } from '../disk/damage.ts';
import type { FaultKind } from '../setup/fault-kinds.ts';
import type { Fault, FaultContext } from './fault-context.ts';
import {
  damageReplicas,
  flipSegment,
  loseDirectory,
  loseIndex,
  loseSegment,
  type PartitionDamage,
  restoreDirectory,
  storedReplicas,
  topicsDirectory,
  truncateSegment,
} from './partition-damage.ts';

const dataDirectory = '/data';
const journalDirectory = '/data/journal';
const raftDirectory = '/data/raft';

/** Between the end of a process and what happens to its disk. */
const strikesAfterUs = 1000;

/** Between two looks whether a copy is old enough. */
const retriesAfterUs = 300_000;

/** Directories of partitions are gone when a broker starts again. */
export const partitionLost: Fault = (context) => damageAtRest(context, 'partition lost', loseDirectory);

/** Segments are gone when a broker starts again. */
export const segmentLost: Fault = (context) => damageAtRest(context, 'segment lost', loseSegment);

/** What says what is in the segments is gone when a broker starts again. */
export const indexLost: Fault = (context) => damageAtRest(context, 'index lost', loseIndex);

/** Segments are shorter when a broker starts again. */
export const segmentTruncated: Fault = (context) => damageAtRest(context, 'segment truncated', truncateSegment);

/** Bytes are others when a broker starts again. */
export const segmentDamaged: Fault = (context) => damageAtRest(context, 'segment damaged', flipSegment);

/** Bytes change on the disk of a broker that runs. */
export const segmentDamagedLive: Fault = (context) => {
  const member = context.anyAlive();
  if (member === undefined) return;
  strike(context, 'segment damaged while in use', member, () => damageReplicas(context, member, flipSegment, 50));
};

/** A disk has ignored all syncs of partitions for some time, as a loss of power reveals. */
export const syncsIgnored: Fault = (context) => {
  const member = context.anyAlive();
  if (member === undefined) return;
  member.disk
    .instantly((disk) => copyOf(disk, topicsDirectory))
    .then((copy) => {
      context.world.after(context.durationUs(5000), () => {
        if (!context.isHealed()) damageAtRest(context, 'syncs ignored', restoreDirectory(copy), member);
        return true;
      });
    });
};

/**
 * The disk of the first broker has ignored the latest syncs, those of the journal too, when this broker alone loses its power. It cannot notice that: the
 * others, which must keep running, lead until it has copied the records again. The journal stays if the only whole replica of a partition needs it.
 */
export const journalSyncsIgnored: Fault = (context) => {
  const member = context.cluster.member(1);
  if (!member.alive) return;
  const forget = async (
    topics: readonly CopiedEntry[],
    journal: readonly CopiedEntry[],
  ): Promise<readonly string[]> => {
    const done = await damageReplicas(
      context,
      member,
      (disk, directory, below) => restoreDirectory(topics)(disk, directory, below, () => true),
      100,
    );
    return await member.disk.instantly(async (disk) => {
      if (done.length === 0 || done.length < (await storedReplicas(disk)).length) return done;
      if ((await disk.stat(journalDirectory)) !== undefined) await restore(disk, journalDirectory, journal);
      return [...done, journalDirectory];
    });
  };
  member.disk
    .instantly(async (disk) => [await copyOf(disk, topicsDirectory), await copyOf(disk, journalDirectory)] as const)
    .then((copies) => {
      context.world.after(context.durationUs(5000), () => {
        if (context.isHealed() || !member.alive) return false;
        member.kill('unsynced');
        context.bootAfter(10 * strikesAfterUs + context.durationUs(2000), member);
        strikeWhileDown(context, 'syncs of the journal ignored', member, () => forget(...copies));
        return true;
      });
    });
};

/** The metadata of a broker is gone when it starts again. */
export const metadataLost: Fault = (context) => {
  loseAtRest({ context, kind: 'metadata lost', member: context.anyAlive() }, async (member) => {
    await member.disk.instantly((disk) => removeForGood(disk, raftDirectory));
    return [raftDirectory];
  });
};

/** A file of a broker's metadata is gone, short or has another byte when it starts again. After a loss of power the loss of the newest entries could not be detected. */
export const metadataDamaged: Fault = (context) => {
  const draw = context.random.fork();
  const loss = 'none';
  loseAtRest({ context, kind: 'metadata damaged', member: context.anyAlive(), loss }, (member) => {
    return member.disk.instantly(async (disk) => {
      const log = (await namesIn(disk, `${raftDirectory}/log`)).map((name) => `log/${name}`);
      const names = [
        ...log,
        ...(await namesIn(disk, raftDirectory)).filter((name) => name !== 'log' && name !== 'lock'),
      ];
      const path = `${raftDirectory}/${names[draw.below(Math.max(1, names.length))]}`;
      const sizeBytes = (await disk.stat(path))?.sizeBytes ?? 0;
      const how = draw.below(3);
      if (names.length === 0) return [];
      if (how === 0 || sizeBytes === 0) await removeForGood(disk, path);
      else if (how === 1) await cutFile(disk, path, draw.below(sizeBytes));
      else await flipByte(disk, path, draw.below(sizeBytes), 1 << draw.below(8));
      return [`${path}: ${['gone', 'truncated', 'flipped'][how]}`];
    });
  });
};

/** A broker has a new, empty disk. */
export const diskReplaced: Fault = (context) => {
  loseAtRest({ context, kind: 'disk replaced', member: context.anyAlive() }, async (member) => {
    await member.disk.instantly((disk) => restore(disk, dataDirectory, []));
    return [dataDirectory];
  });
};

/** A broker has its data directory as it was some time ago: long enough for all others to know of something that happened since. */
export const diskRestored: Fault = (context) => {
  const member = context.anyAlive();
  if (member === undefined) return;
  let copy: readonly CopiedEntry[] = [];
  const takenUs = context.world.nowUs;
  member.disk
    .instantly((disk) => copyOf(disk, dataDirectory))
    .then((entries) => {
      copy = entries;
    });
  const attempt = (): boolean => {
    if (context.isHealed()) return false;
    canBeRecognized(context, member, copy).then((isRecognized) => {
      if (!isRecognized || !member.alive) {
        context.world.after(retriesAfterUs, attempt);
        return;
      }
      loseAtRest({ context, kind: 'disk restored', member }, async () => {
        // The others may have lost power too, and with it what they had not synced.
        if (!(await canBeRecognized(context, member, copy))) return [];
        await member.disk.instantly((disk) => restore(disk, dataDirectory, copy));
        return [`${dataDirectory} as it was at ${Math.round(takenUs / 1000)} ms`];
      });
    });
    return true;
  };
  context.world.after(context.durationUs(3000), attempt);
};

/** What nodes mark their storage with, and know of each other's marks. */
interface StorageMarks {
  readonly own: readonly string[];
  readonly peers: Readonly<Record<string, string>>;
}

const marksFile = `${raftDirectory}/peers-marks`;

/** Whether every other broker has written down a mark of this one that the copy lacks. */
async function canBeRecognized(
  { cluster }: FaultContext,
  member: Member,
  copy: readonly CopiedEntry[],
): Promise<boolean> {
  if (copy.length === 0) return false;
  const { own } = marksIn(copy);
  for (const other of cluster.members) {
    if (other === member) continue;
    const { peers } = marksIn(await other.disk.instantly((disk) => copyOf(disk, raftDirectory)));
    const known = peers[member.id];
    if (known === undefined || own.includes(known)) return false;
  }
  return true;
}

function marksIn(entries: readonly CopiedEntry[]): StorageMarks {
  const content = entries.find(({ path }) => path === marksFile)?.content;
  try {
    const { own = [], peers = {} } = JSON.parse(
      new TextDecoder().decode(content).split('\n')[0] ?? '',
    ) as Partial<StorageMarks>;
    return { own, peers };
  } catch {
    // It is missing or damaged.
    return { own: [], peers: {} };
  }
}

/** Ends one broker, or all at one moment, and damages the partitions of one, or of all, before they start again. */
function damageAtRest(context: FaultContext, kind: FaultKind, damage: PartitionDamage, only?: Member): void {
  const { random } = context;
  if (only?.alive === false) return;
  const downed = takeDown(context, only ?? context.anyAlive());
  const [first] = downed;
  if (first === undefined) return;
  const struck = only === undefined && random.below(3) === 0 ? downed : [first];
  const percent = 30 + random.below(71);
  for (const member of struck) {
    strikeWhileDown(context, kind, member, () => damageReplicas(context, member, damage, percent));
  }
}

interface LossAtRest {
  readonly context: FaultContext;
  readonly kind: FaultKind;
  readonly member: Member | undefined;
  /** What its end alone takes from its disk; default: any. */
  readonly loss?: DiskLoss;
}

/**
 * Ends a broker and takes its part of the metadata, or all that it has, before it starts again. A broker that has lost the metadata may have to begin with an empty data
 * directory, so neither happens while it has the only whole replica of a partition.
 */
function loseAtRest(
  { context, kind, member, loss }: LossAtRest,
  lose: (member: Member) => Promise<readonly string[]>,
): void {
  if (member === undefined || !mayLoseAll(context, member)) return;
  takeDown(context, member, loss);
  strikeWhileDown(context, kind, member, async () => {
    await context.replicas.refresh();
    if (!mayLoseAll(context, member)) return [];
    member.blemishes.losses++;
    context.cluster.metadata.damage(member.id, context.figures.committed);
    for (const label of context.replicas.heldBy(member.id)) context.replicas.damage(member.id, label);
    return await lose(member);
  });
}

function mayLoseAll({ cluster, replicas }: FaultContext, { id }: Member): boolean {
  return cluster.metadata.maySpare(id) && replicas.heldBy(id).every((label) => replicas.maySpare(id, label));
}

/** Ends a member, and all others with it as often as not. @returns who was ended, that member first */
function takeDown(context: FaultContext, member: Member | undefined, ownLoss?: DiskLoss): readonly Member[] {
  const { cluster, random } = context;
  if (member === undefined) return [];
  const others = cluster.members.filter((other) => other !== member && other.alive);
  const downed = [member, ...(random.below(2) === 0 ? others : [])];
  const losses: readonly DiskLoss[] = ['none', 'unsynced', 'torn'];
  const loss = losses[random.below(losses.length)] ?? 'none';
  for (const one of downed) {
    one.kill(one === member ? (ownLoss ?? loss) : loss);
    context.bootAfter(10 * strikesAfterUs + context.durationUs(2000), one);
  }
  return downed;
}

function strikeWhileDown(
  context: FaultContext,
  kind: FaultKind,
  member: Member,
  damage: () => Promise<readonly string[]>,
): void {
  context.world.after(strikesAfterUs, () => {
    if (!member.alive) strike(context, kind, member, damage);
    return true;
  });
}

function strike(
  context: FaultContext,
  kind: FaultKind,
  member: Member,
  damage: () => Promise<readonly string[]>,
): void {
  damage().then((done) => {
    if (done.length > 0) context.injected(kind, `of node ${member.id}: ${done.join(', ')}`);
  });
}
