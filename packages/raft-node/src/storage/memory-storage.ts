import {
  createConfState,
  createInitialSnapshot,
  emptyBytes,
  type MemberAddresses,
  MemoryStorage,
  nodeId,
} from '@streambus/raft';
import { type Clock, type Random, randomUuid } from '@streambus/runtime';
import { compactLog } from './compact-log.ts';
import { createKnownPeersInMemory } from './known-peers.ts';
import { LogExtent } from './log-extent.ts';
import { MemorySnapshotStore } from './memory-snapshot-store.ts';
import type { OpenedStorage, ReplicaStorage } from './replica-storage.ts';

export interface MemoryStorageOptions {
  /** The first voters. */
  readonly members: readonly number[];
  readonly addresses?: MemberAddresses | undefined;
}

/** Keeps everything in memory only. */
export function createMemoryStorage(
  { members, addresses }: MemoryStorageOptions,
  clock: Clock,
  random: Random,
): OpenedStorage {
  const confState = { ...createConfState(members.map(nodeId)), ...(addresses && { addresses }) };
  const view = new MemoryStorage(createInitialSnapshot(confState));
  const extent = new LogExtent();
  const snapshots = new MemorySnapshotStore(clock);
  let appends = 0;
  const storage: ReplicaStorage = {
    view,
    snapshots,
    get logBytes() {
      return extent.uncoveredBytes;
    },
    get snapshotIndex() {
      return view.snapshot().metadata.index;
    },
    append({ entries, hardState, snapshot }, onDurable) {
      if (snapshot !== undefined) {
        snapshots.install(snapshot);
        view.applySnapshot({ data: emptyBytes, metadata: snapshot });
        extent.clear();
      }
      if (hardState !== undefined) view.setHardState(hardState);
      view.append(entries);
      const last = entries.at(-1);
      if (last !== undefined) {
        const sizeBytes = entries.reduce((sum, entry) => sum + entry.data.length, 0);
        extent.add(appends++, last.index, sizeBytes);
      }
      clock.nextTurn(onDurable);
    },
    async saveSnapshot(metadata, snapshot, keep) {
      const saved = await snapshots.save(metadata, snapshot);
      if (saved !== undefined) compactLog(view, extent, metadata, keep());
      return saved?.sizeBytes;
    },
    checkFiles: async () => undefined,
    async close() {},
  };
  const storageId = randomUuid(random);
  return { storage, storageId, firstVoters: members, knownPeers: createKnownPeersInMemory(), isNew: true };
}
