import { isDataDirectoryEntry } from '@streambus/broker-api';
import { isTopicId, type MetadataState, type Partition, type Topic, topicNameProblem } from '@streambus/metadata';
import { type DiskEntry, type Logger, makeDurableDirectory, reportIfProgrammingError } from '@streambus/runtime';
import type { HighWatermarks } from './high-watermarks.ts';
import type { ReadAheadDisk } from './read-ahead.ts';
import { UnknownFiles } from './unknown-files.ts';
import { unusedPath } from './unused-path.ts';

/** Directories of a broker's partitions. */
export interface TopicDirectories {
  readonly nodeId: number;
  readonly path: string;
  /** Directory with one subdirectory for each topic. */
  readonly topicsDirectory: string;
  /** Directory for the files of unknown topics. */
  readonly orphanDirectory: string;
}

type Dependencies = { readonly disk: ReadAheadDisk; readonly logger: Logger };

interface ReconcileDependencies extends Dependencies {
  readonly memory: Pick<HighWatermarks, 'forget'>;
}

/** Whether an entry is a directory, or a link in place of a known directory, which operators may create. */
const isDirectory = ({ kind }: DiskEntry, isKnown: boolean): boolean =>
  kind === 'directory' || (kind === 'other' && isKnown);

/**
 * Makes the directory of topics agree with the metadata before partitions are opened. No unexpected file prevents the
 * start: unknown files are ignored, and directories that cannot be read or moved stay.
 *
 * - Directories of unknown topics are moved aside. Usually the topic was deleted while the broker was down. But if
 *   metadata was lost, they contain the only records of a topic, so an operator decides.
 * - Directories of partitions that were moved to other brokers are deleted. While the partition has no leader they
 *   stay, because they may be needed to restore it.
 *
 * The disk is told which directories will be opened.
 */
export async function reconcileTopicDirectories(
  directories: TopicDirectories,
  { topics, topicNamesById }: Pick<MetadataState, 'topics' | 'topicNamesById'>,
  dependencies: ReconcileDependencies,
): Promise<void> {
  const { path, topicsDirectory } = directories;
  const { disk } = dependencies;
  const foreign = new UnknownFiles(dependencies);
  await foreign.knownNames(path, ({ name }) => isDataDirectoryEntry(name));
  const isTopic = (entry: DiskEntry): boolean =>
    isDirectory(entry, topics.has(entry.name)) && topicNameProblem(entry.name) === undefined;
  const names = await foreign.knownNames(topicsDirectory, isTopic);
  disk.expect(names.map((topic) => `${topicsDirectory}/${topic}`));
  const found: { readonly topic: string; readonly topicId: string }[] = [];
  for (const topic of names) {
    const known = topics.get(topic);
    const isIncarnation = (entry: DiskEntry): boolean =>
      isDirectory(entry, entry.name === known?.topicId) && isTopicId(entry.name);
    const topicIds = await foreign.knownNames(`${topicsDirectory}/${topic}`, isIncarnation);
    disk.forget(`${topicsDirectory}/${topic}`);
    for (const topicId of topicIds) {
      const owner = topicNamesById.get(topicId) ?? topic;
      // Where the file system ignores case, `orders` and `Orders` share the directory that was created first.
      const isShared =
        owner !== topic &&
        owner.toLowerCase() === topic.toLowerCase() &&
        !names.includes(owner) &&
        (await disk.stat(`${topicsDirectory}/${owner}/${topicId}`)) !== undefined;
      found.push({ topic: isShared ? owner : topic, topicId });
    }
  }
  disk.expect(found.map(({ topic, topicId }) => `${topicsDirectory}/${topic}/${topicId}`));
  await dependencies.memory.forget((topicId, partition) =>
    wasMovedAway(topics.get(topicNamesById.get(topicId) ?? '')?.partitions[partition], directories.nodeId),
  );
  const partitions: string[] = [];
  for (const each of found) {
    const known = topics.get(each.topic);
    if (each.topicId !== known?.topicId) await setAside(directories, each, dependencies, foreign);
    else partitions.push(...(await removeMovedAway(directories, known, dependencies, foreign)));
  }
  for (const topic of names) {
    if (!topics.has(topic)) await removeEmpty(`${topicsDirectory}/${topic}`, dependencies, foreign);
  }
  disk.expect(partitions);
}

async function setAside(
  { topicsDirectory, orphanDirectory }: TopicDirectories,
  { topic, topicId }: { readonly topic: string; readonly topicId: string },
  { disk, logger }: Dependencies,
  foreign: UnknownFiles,
): Promise<void> {
  const from = `${topicsDirectory}/${topic}/${topicId}`;
  try {
    if (!(await makeDurableDirectory(disk, `${orphanDirectory}/${topic}`))) await disk.syncDirectory(orphanDirectory);
    // Do not overwrite files that were moved aside earlier: they may have records that these lack.
    const aside = await unusedPath(disk, `${orphanDirectory}/${topic}/${topicId}`);
    await disk.rename(from, aside);
    await disk.syncDirectory(`${orphanDirectory}/${topic}`);
    logger.warn(
      { topic, topicId, aside },
      'moved the files of a topic that the cluster does not know; delete them if the topic was deleted on purpose',
    );
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    foreign.logSkippedDirectory(from, thrown);
  }
}

/** Deletes the directory of a topic's name if it is empty. Earlier versions and interrupted deletions leave it. */
async function removeEmpty(path: string, { disk }: Dependencies, foreign: UnknownFiles): Promise<void> {
  try {
    if ((await disk.list(path)).length === 0) await disk.remove(path);
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    foreign.logSkippedDirectory(path, thrown);
  }
}

/** Whether other brokers have all replicas of a partition, and one of them leads it. */
export function wasMovedAway(partition: Partition | undefined, nodeId: number): partition is Partition {
  return partition?.leader !== undefined && !partition.replicas.includes(nodeId);
}

/** @returns the directories of the partitions that stay, in the order of their numbers */
async function removeMovedAway(
  { nodeId, topicsDirectory }: TopicDirectories,
  { name: topic, topicId, partitions }: Topic,
  { disk, logger }: Dependencies,
  foreign: UnknownFiles,
): Promise<readonly string[]> {
  const directory = `${topicsDirectory}/${topic}/${topicId}`;
  // A partition's damaged files are in a directory beside its own.
  const isPartition = (entry: DiskEntry): boolean =>
    isDirectory(entry, true) && /^(0|[1-9]\d*)(\.damaged|\.lost(\.\d+)?)?$/.test(entry.name);
  const staying: number[] = [];
  for (const name of await foreign.knownNames(directory, isPartition)) {
    const partition = partitions[Number.parseInt(name, 10)];
    // Keep records that an unclean election discarded, because no other broker has them.
    if (!wasMovedAway(partition, nodeId) || name.includes('.lost')) {
      if (/^\d+$/.test(name)) staying.push(Number(name));
      continue;
    }
    const { leader } = partition;
    logger.info(
      { topic, partition: Number.parseInt(name, 10), leader },
      'removing the files of a partition that was moved to other brokers',
    );
    try {
      await disk.remove(`${directory}/${name}`);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      foreign.logSkippedDirectory(`${directory}/${name}`, thrown);
    }
  }
  return staying.sort((one, other) => one - other).map((partition) => `${directory}/${partition}`);
}
