import type { Logger } from '@streambus/runtime';
import type { ReportProblem } from '../errors/report-problem.ts';
import { howToCorrect, initialIndex } from '../membership/founding-guard.ts';
import type { SessionedStateMachine } from '../sessions/sessioned-state-machine.ts';
import { restoreStateMachine } from '../snapshots/restore-state-machine.ts';
import type { InitialState } from '../storage/initial-state.ts';
import { createMemoryStorage } from '../storage/memory-storage.ts';
import { type DurableStorageOptions, openDurableStorage } from '../storage/open-durable-storage.ts';
import type { OpenedStorage, ReplicaStorage, StorageObserver } from '../storage/replica-storage.ts';
import type { ReplicaDependencies } from './dependencies.ts';
import type { RaftNodeSettings } from './settings.ts';

/** Opens the storage that the settings name. */
export function openStorage(
  settings: RaftNodeSettings,
  { disk, clock, random, logger }: Pick<ReplicaDependencies, 'disk' | 'clock' | 'random' | 'logger'>,
  observer: StorageObserver,
  enroll: DurableStorageOptions['enroll'],
): Promise<OpenedStorage> | OpenedStorage {
  const { storage, clusterId, nodeId: self, members, addresses } = settings;
  if (storage === 'memory') return createMemoryStorage({ members, addresses }, clock, random);
  return openDurableStorage(
    {
      ...storage,
      enroll,
      clusterId,
      nodeId: self,
      members,
      addresses,
    },
    { disk, clock, random, logger, observer },
  );
}

export interface RestoreDependencies {
  readonly machine: SessionedStateMachine;
  /** Undefined for storage in memory. */
  readonly initialState: InitialState | undefined;
  readonly clock: ReplicaDependencies['clock'];
  readonly logger: Logger;
}

/** Restores the state machine from the latest snapshot, if there is one. Closes the storage if that fails. */
export async function restoreOrClose(
  storage: ReplicaStorage,
  { machine, initialState, clock, logger }: RestoreDependencies,
): Promise<void> {
  const isWanted = (): boolean => true;
  const startMs = clock.monotonicMs();
  try {
    const restored = await restoreStateMachine({
      snapshots: storage.snapshots,
      machine,
      clock,
      isWanted,
    });
    if (restored === undefined) return await initialState?.open(storage.view.lastIndex() > initialIndex);
    const { metadata, sizeBytes } = restored;
    const restoreMs = Math.round(clock.monotonicMs() - startMs);
    logger.info({ index: metadata.index, sizeBytes, restoreMs }, 'restored the state machine from a snapshot');
  } catch (thrown) {
    await storage.close();
    throw thrown;
  }
}

/** The options name other voters than the first start did, and this node has never seen a leader. */
export function warnOfIgnoredMembers(
  { storage, firstVoters }: OpenedStorage,
  settings: RaftNodeSettings,
  report: ReportProblem,
): void {
  const { storage: place, members, isAloneByDefault } = settings;
  if (place === 'memory' || isAloneByDefault || firstVoters.length === 0) return;
  const given = place.whenEmpty === 'join' ? [] : members;
  const isSame = given.length === firstVoters.length && given.every((id) => firstVoters.includes(id));
  if (isSame || storage.view.lastIndex() > initialIndex) return;
  const ignored = given.length === 0 ? "whenEmpty 'join' is" : `the members ${given.join(', ')} are`;
  report('warn', `${ignored} ignored: ${howToCorrect(place.directory, firstVoters)}`, {
    code: 'SB_RAFT_MEMBERS_IGNORED',
    firstVoters,
  });
}
