import { encodeMetadataStatePieces } from '@streambus/codec';
import { encodeRecordBatch, isInternalTopic, schemasTopicName, skipSchemaIdsRecord } from '@streambus/kafka';
import { metadataLevel } from '@streambus/metadata';
import { foundCluster } from '@streambus/raft-node';
import { partitionKey, type Random } from '@streambus/runtime';
import { abortMarkers } from './abort-markers.ts';
import { type BackupSelection, readContents } from './backup-contents.ts';
import { commonTime } from './common-time.ts';
import { doubtUnmarkedRecords, findUnmarkedRecords } from './compacted-transactions.ts';
import { createTopicConcern } from './concerning-topic.ts';
import type { DamagedObject } from './damaged-object.ts';
import { describeEarlierTopic } from './deleted-topics.ts';
import { type AbortedTransaction, describeAborted, describeLosses, type Losses } from './describe-losses.ts';
import { type DoubtfulTransaction, describeDoubts } from './doubtful-transactions.ts';
import { unsavedCopies } from './mark-losses.ts';
import { lateMarkersMs } from './match-decisions.ts';
import { ObjectReader } from './object-reader.ts';
import { describeOutdatedMetadata } from './outdated-metadata.ts';
import { createSavedEnd, createTimeCorrection } from './record-times.ts';
import { compareWithRequest } from './requested-time.ts';
import {
  type DelayedRecordsFormat,
  finishRecords,
  type RestoreDependencies,
  type RestoredPartition,
  restoreRecords,
} from './restore-records.ts';
import { droppedSettings, type RestoredBroker, restoredMetadata } from './restored-metadata.ts';
import { findRevokedAccess } from './revoked-access.ts';
import { type SavedCluster, savedCluster, withoutInspected } from './saved-cluster.ts';
import { describeCutSegment, describeUnfinishedUploads, findUnsaved } from './saved-partitions.ts';
import { inheritedSettings, type RestoredSettings, restoredSettings } from './saved-settings.ts';
import { settleCluster } from './settle-cluster.ts';
import type { FoundMarker } from './transaction-tail.ts';

export interface RestoreTarget extends RestoredBroker {
  /** The directories for partitions and for the metadata's Raft log, inside a new data directory. */
  readonly topicsDirectory: string;
  readonly raftDirectory: string;
}

export interface RestoreReport extends Losses {
  /** The cluster that was saved. */
  readonly clusterId: string;
  /** Wall time of the state. */
  readonly savedMs: number;
  /** Every partition was saved until this wall time; 0 if one never was. */
  readonly completeMs: number;
  /** How far `completeMs` is before the requested time; absent without one. */
  readonly behindMs?: number;
  /** All transactions up to this wall time are restored completely. Later ones are absent. */
  readonly transactionsMs: number;
  /** The restored cluster has this level until its first broker raises it. */
  readonly metadataLevel: number;
  readonly topics: number;
  readonly partitions: number;
  /** The number of replicas that each topic had, without internal ones. */
  readonly replicas: Readonly<Record<string, number>>;
  readonly abortedTransactions: readonly AbortedTransaction[];
  readonly doubtfulTransactions: readonly DoubtfulTransaction[];
  /** Damaged objects are harmless if other objects had their records. */
  readonly damaged: readonly DamagedObject[];
  readonly settings: RestoredSettings;
  /** See {@link droppedSettings}. */
  readonly droppedSettings: Readonly<Record<number, readonly string[]>>;
  /** See {@link inheritedSettings}. */
  readonly inherited: Readonly<Record<string, string>>;
  /** Empty if the restored cluster is complete. Each entry describes a loss. */
  readonly problems: readonly string[];
  /** Those of the problems that can affect every kind of state. */
  readonly generalProblems: readonly string[];
  /** Other times that the operator may have meant. */
  readonly advice: readonly string[];
  /** Set if a deleted topic had the name of the selected one: says how to restore it. */
  readonly earlierTopic?: string;
  /** Set if the restored cluster grants access that was revoked after the requested time. */
  readonly revokedAccess?: readonly string[];
}

interface ClusterDependencies extends RestoreDependencies, DelayedRecordsFormat {
  readonly random: Random;
  /** Called before the logs are closed. */
  readonly inspect?: ((saved: SavedCluster) => Promise<void>) | undefined;
}

/**
 * Restores the state of a cluster into the data directory of a new one with a single broker.
 * @throws BackupError, ObjectStoreError, DiskError, LogError
 */
export async function restoreCluster(
  selection: BackupSelection,
  target: RestoreTarget,
  dependencies: ClusterDependencies,
): Promise<RestoreReport> {
  const contents = await readContents(dependencies.store, selection);
  const { metadata, savedMs, clusterId } = contents;
  const reader = new ObjectReader(dependencies.store, dependencies.clock, contents);
  const transactionsMs = await commonTime(reader, contents);
  const outdated = await describeOutdatedMetadata(reader, contents);
  const selected = metadata.topics.get(selection.topic ?? '');
  const earlierTopic = selected && (await describeEarlierTopic(dependencies.store, contents.metadataObjects, selected));
  // A copy of topics brings no users or ACLs.
  const revokedAccess = selection.isAtRest ? [] : await findRevokedAccess(dependencies.store, contents);
  const wanted = { directory: target.topicsDirectory, transactionsSinceMs: transactionsMs - lateMarkersMs };
  const restored = await restoreRecords(contents, wanted, dependencies, reader);
  const missing = await finishRecords(contents, restored);
  const partitions = [...restored.values()];
  const savedEnds = new Map(Array.from(restored, ([key, { log }]) => [key, log.endOffset]));
  const cut = partitions.flatMap((partition) => describeCutSegment(contents, partition, partition.log));
  const uncopied = [...restored.values()].flatMap(unsavedCopies);
  const savedEnd = createSavedEnd(reader, contents, transactionsMs);
  const compacted = await findUnmarkedRecords(contents, restored.values(), transactionsMs, savedEnd);
  const correctTime = createTimeCorrection(savedEnd, contents, transactionsMs);
  const settled = await settleCluster(restored.values(), metadata, transactionsMs, {
    ...dependencies,
    correctTime,
    savedEnd,
    clockSkewMs: contents.clockSkewMs,
  });
  const { aborted, unmarked, problems, transactional } = settled;
  const doubtfulTransactions = [...settled.doubts, ...doubtUnmarkedRecords(compacted, transactional)];
  const isLoss = await createTopicConcern(selection.topic, partitions, dependencies.compression);
  await dependencies.inspect?.(savedCluster(contents, selection, partitions, dependencies));
  // Records and running producers may have the ids of schemas that were registered after `_schemas` was saved.
  // If the backup lacks that topic, the registry skips ids when it first finds the restore's marks on other topics.
  const schemas = [...restored.values()].find(({ topic, partition }) => topic === schemasTopicName && partition === 0);
  if (schemas !== undefined && !metadata.resourceConfigs.mirror.has(schemas.configs.get('mirror.name') ?? ''))
    await schemas.log.appendBatch(
      encodeRecordBatch([skipSchemaIdsRecord(dependencies.random)], { timestamp: savedMs }),
    );
  const epochs = new Map<string, number>();
  let lastProducerId = -1;
  for (const [key, { log }] of restored) {
    epochs.set(key, Math.max(log.lastBatchEpoch, contents.positions.get(key)?.epoch ?? 0));
    lastProducerId = Math.max(lastProducerId, log.lastProducerId);
  }
  for (const { log } of restored.values()) await log.close();
  for (const [{ log }, markers] of aborted) {
    await abortMarkers(
      dependencies.disk,
      log.directory,
      markers.map(({ markerOffset }) => markerOffset),
    );
  }
  const abortedTransactions = [
    ...partitions.flatMap((partition) => abortedIn(partition, aborted.get(partition) ?? [])),
    ...unmarked,
  ];
  const settings = restoredSettings(contents);
  const state = restoredMetadata(withoutInspected(metadata, selection), target, {
    clusterConfigs: settings.clusterWide,
    epochOf: (topicId, partition) => epochs.get(partitionKey(topicId, partition)) ?? -1,
    endOf: (topicId, partition) => savedEnds.get(partitionKey(topicId, partition)) ?? 0,
    nextProducerId: lastProducerId + 1,
    losses: [...missing, ...uncopied, ...abortedTransactions],
  });
  const { clusterId: newClusterId, brokerId: nodeId, raftDirectory: directory } = target;
  await foundCluster(
    { clusterId: newClusterId, nodeId, directory, state: encodeMetadataStatePieces(state) },
    dependencies,
  );
  const replicas = Array.from(
    state.topics.keys(),
    (name) => [name, metadata.topics.get(name)?.partitions[0]?.replicas.length ?? 1] as const,
  );
  const { untilMs } = selection;
  const { unsaved, ...coverage } = findUnsaved(contents, partitions);
  const timeliness =
    untilMs === undefined
      ? { ...coverage, problems: [], advice: [] }
      : await compareWithRequest(dependencies.store, contents, partitions, untilMs);
  const { completeMs, advice } = timeliness;
  const generalProblems = [...contents.problems, ...timeliness.problems, ...outdated];
  return {
    clusterId,
    savedMs,
    completeMs,
    ...(untilMs !== undefined && completeMs > 0 && { behindMs: untilMs - completeMs }),
    transactionsMs,
    metadataLevel: metadataLevel(state),
    topics: state.topics.size,
    partitions: partitions.filter(({ topic }) => state.topics.has(topic)).length,
    replicas: Object.fromEntries(replicas.filter(([name]) => !isInternalTopic(name))),
    missing,
    unsaved,
    abortedTransactions,
    doubtfulTransactions,
    damaged: reader.damaged,
    settings,
    inherited: inheritedSettings(contents),
    problems: [
      ...generalProblems,
      ...describeLosses({ missing, unsaved }),
      ...describeUnfinishedUploads(contents, partitions),
      ...cut,
      ...describeAborted(abortedTransactions.filter(isLoss), transactionsMs),
      ...problems,
      ...describeDoubts(doubtfulTransactions.filter(isLoss)),
    ],
    generalProblems,
    advice,
    ...(earlierTopic !== undefined && { earlierTopic }),
    ...(revokedAccess.length > 0 && { revokedAccess }),
    droppedSettings: droppedSettings(metadata, target),
  };
}

function abortedIn(
  { topic, partition, log }: RestoredPartition,
  markers: readonly FoundMarker[],
): AbortedTransaction[] {
  return [
    ...log.interrupted.map((transaction) => ({ topic, partition, ...transaction, reason: 'damaged' as const })),
    ...markers.map(({ producerId, firstOffset, markerOffset, isDoubtful }): AbortedTransaction => {
      const offsets = { fromOffset: firstOffset ?? markerOffset, toOffset: markerOffset };
      return { topic, partition, producerId, ...offsets, reason: isDoubtful ? 'damaged' : 'late' };
    }),
  ];
}
