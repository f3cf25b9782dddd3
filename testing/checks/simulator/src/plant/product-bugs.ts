import type { PlantedBug as Edit } from '@streambus-testing/harness';
import { type Counted, disturbances } from '../product/setup/kinds.ts';

/** A fault that the product has had, as the edits that revert its fix. */
export interface ProductBug {
  readonly what: string;
  readonly edits: readonly Edit[];
  /** What a seed must have drawn for it to show. A swarm skips other seeds. */
  readonly needs: readonly Counted[];
  /** What mostly keeps it from showing. */
  readonly avoids?: readonly Counted[];
}

const remotePartition = 'internal/services/backup/src/reading/remote-partition.ts';
const cleanBackup = 'internal/services/backup/src/cleaning/clean-backup.ts';
const topicState = 'internal/services/mirror/src/kinds/topic-state.ts';

/** Bugs that the simulation of the whole product must find, by name. */
export const productBugs: Readonly<Record<string, ProductBug>> = {
  'empty-listing-expires': {
    what: 'retention takes an empty listing of the store for records that have expired',
    needs: ['remote storage', 'store not mounted at a start'],
    edits: [
      {
        file: remotePartition,
        right: 'if (startOffset === fromOffset && !isListed) throw this.#missing(fromOffset);',
        wrong: 'if (later.length === 0) return endOffset;',
      },
    ],
  },
  'losses-not-logged': {
    what: 'only the response of a forced stop lists its losses',
    needs: ['mirrors', 'fail over and back'],
    edits: [
      {
        file: 'internal/services/mirror/src/requests/accepted-losses.ts',
        right: 'at < losses.length;',
        wrong: 'false;',
      },
    ],
  },
  'empty-abort-hides': {
    what: 'in the store, an abort marker without records hides the earlier transactions of its producer',
    needs: ['remote storage', 'transactions'],
    edits: [
      {
        file: remotePartition,
        right: 'for (const { producerId, firstOffset, markerOffset, committed } of ended) {',
        wrong: 'for (const { producerId, firstOffset = pieces[at]?.fromOffset, markerOffset, committed } of ended) {',
      },
    ],
  },
  'stop-at-stable-offset': {
    what: 'a mirror counts as complete at the last stable offset of its source',
    needs: ['mirrors', 'transactions', 'stop a mirror'],
    edits: [
      {
        file: 'internal/services/mirror/src/comparison/read-source.ts',
        right: 'readEnds(source, topics, false)',
        wrong: 'readEnds(source, topics, true)',
      },
      // Otherwise the log end offset would still reveal the missing records.
      {
        file: 'internal/services/mirror/src/comparison/read-source.ts',
        right: 'await readLogEnds(source, topics, isStreamBus)',
        wrong: 'await readEnds(source, topics, true)',
      },
    ],
  },
  'cleaning-by-old-metadata': {
    what: 'the backup removes the objects of a topic that was created during an earlier cleaning',
    needs: ['remote storage', 'slow store', 'suspension'],
    // A restart ends the cleaning, which takes half a minute with a slow store.
    avoids: disturbances.filter((kind) => kind !== 'suspension'),
    edits: [
      {
        file: cleanBackup,
        right: 'await listUnneeded(clusterId, dependencies);',
        wrong: 'await listUnneeded(clusterId, { ...dependencies, currentMetadata: async () => early });',
      },
      {
        file: cleanBackup,
        right: 'await state.refresh();',
        wrong: 'const early = await currentMetadata(); await state.refresh();',
      },
      {
        file: cleanBackup,
        right: 'await store.remove([...unneeded].filter((segment) => listed.has(segment)));',
        wrong: 'await store.remove([...listed]);',
      },
    ],
  },
  'marker-repeated': {
    what: 'each attempt to end a transaction appends another marker, and times out on a slow link',
    needs: ['transactions', 'several brokers', 'slow network'],
    edits: [
      {
        file: 'internal/kernel/coordination/src/transactions/partition-markers.ts',
        right: 'isRetry ? leader.reuseMarker(marker, marker) : undefined',
        wrong: 'undefined',
      },
    ],
  },
  'journal-trusts-values': {
    what: 'recovery takes the value of a record for a group of the journal',
    needs: ['journal imitations'],
    edits: [
      {
        file: 'packages/log/src/journal/needed-groups.ts',
        right: 'authentic.length > 0 ? authentic : files.flatMap(groupsWithoutSecret)',
        wrong: 'files.flatMap((file) => [...journalGroupsIn(file)])',
      },
    ],
  },
  'stop-aborts-committed': {
    what: 'stopping a mirror aborts a committed transaction whose marker is not copied yet',
    needs: ['mirrors', 'transactions', 'stop a mirror'],
    edits: [
      {
        file: 'internal/services/mirror/src/requests/end-partition.ts',
        right: "notes.outcomeOf(firstOffset) === 'committed'",
        wrong: 'false',
      },
    ],
  },
  'failover-reuses-schema-ids': {
    what: 'after a failover, the registry gives the ids of lost schemas to new ones',
    needs: ['mirrors', 'schemas', 'fail over and back'],
    edits: [
      {
        file: 'internal/services/registry/src/broker/may-lack-ids.ts',
        right: 'if (skippedAtOffset < 0 && (log.logStartOffset > 0 || hasForeignRecords(state))) return true;',
        wrong: 'if (hasForeignRecords(state)) return false;',
      },
    ],
  },
  'new-disk-restarts-at-zero': {
    what: 'after its disk was replaced, the only replica of a partition leads again without its records',
    needs: ['several brokers', 'remote storage', 'replace a disk'],
    edits: [
      {
        file: 'internal/kernel/partitions/src/failures/restored-replicas.ts',
        right: 'if (memory.of(topic.topicId, partition).highWatermark === undefined) continue;',
        wrong: '',
      },
    ],
  },
  'deleted-tail-unsaved': {
    what: 'the last records of a deleted topic never reach the backup',
    needs: ['backup', 'restore a deleted topic'],
    avoids: ['slow store', 'slow disks'],
    edits: [
      {
        file: 'internal/services/backup/src/service/save-before-deletion.ts',
        right: 'while (!signal.aborted) {',
        wrong: 'while (false) {',
      },
    ],
  },
  'failback-repeats-runs': {
    what: 'after a failback, a schedule sends the runs again that the other cluster has sent',
    needs: ['mirrors of everything', 'schedules, users and settings', 'fail over and back'],
    edits: [
      {
        file: topicState,
        right: 'if (topics.length === 0) return [];',
        wrong: "if (topics.length === 0 || definition.name === 'back') return [];",
      },
      {
        file: topicState,
        right: 'if (sourceId === undefined && !store.state.topics.has(delaysTopicName)) return true;',
        wrong: "if (configs.get(topicMarks.name) === 'back') return true;",
      },
    ],
  },
};
