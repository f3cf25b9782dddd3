import {
  type Broker,
  type CommandOf,
  highestLevelOf,
  isLevelHeld,
  latestMetadataLevel,
  type MetadataState,
  metadataFeature,
  metadataLevel,
} from '@streambus/metadata';
import type { RaftNode } from '@streambus/raft-node';
import { onAbort, withDeadline } from '@streambus/runtime';
import { isPlaceholder } from '../session/placeholder.ts';
import { type ReconcilerDependencies, startReconciler } from './reconciler.ts';
import { type LeadershipSource, whileMetadataLeader } from './while-metadata-leader.ts';

export interface MetadataLevelDependencies extends ReconcilerDependencies {
  readonly node: Pick<RaftNode, 'status' | 'subscribe'>;
}

/**
 * The command that raises the metadata level to the highest one that every broker supports; undefined if that is the current one, or if a broker holds the level or is down.
 *
 * @param memberIds - members of the metadata quorum: one that has not registered yet may run an older version
 */
export function possibleLevelUpgrade(
  state: Pick<MetadataState, 'brokers' | 'featureLevels'>,
  memberIds: Iterable<number>,
): CommandOf<'setFeatureLevel'> | undefined {
  if (isLevelHeld(state)) return undefined;
  // A broker that is down may have been stopped for a rollback. A new cluster needs a level before its brokers are active.
  const isDown = (broker: Broker): boolean => broker.status !== 'active' && !isPlaceholder(broker);
  if (metadataLevel(state) > 0 && [...state.brokers.values()].some(isDown)) return undefined;
  let level = latestMetadataLevel;
  for (const id of new Set([...memberIds, ...state.brokers.keys()])) {
    level = Math.min(level, highestLevelOf(state.brokers.get(id)));
  }
  return level > metadataLevel(state) ? { kind: 'setFeatureLevel', name: metadataFeature, level } : undefined;
}

/** Brokers that prevent the latest metadata level: they run an older version or never started. */
export function brokersBelowLatestLevel(
  { brokers }: Pick<MetadataState, 'brokers'>,
  memberIds: Iterable<number>,
): readonly number[] {
  const isBehind = (id: number): boolean => highestLevelOf(brokers.get(id)) < latestMetadataLevel;
  return [...new Set([...memberIds, ...brokers.keys()])].filter(isBehind).sort((one, other) => one - other);
}

/** A raise takes two writes to disk. After a change of the controller it takes longer, and clients can start without the new level. */
const raiseWithinMs = 2_000;

/**
 * Waits for a possible raise of the metadata level, for at most 2 seconds. Clients that connect right after the start then see the same features as
 * later ones.
 *
 * @param minLevel - waits for this level too, which may need brokers that have not registered yet
 */
export async function waitForMetadataLevel(
  { node, store, clock }: Omit<MetadataLevelDependencies, 'logger'>,
  signal: AbortSignal,
  minLevel = 0,
): Promise<void> {
  const isOver = (): boolean =>
    metadataLevel(store.state) >= minLevel && possibleLevelUpgrade(store.state, memberIds(node)) === undefined;
  if (isOver()) return;
  const over = Promise.withResolvers<void>();
  const unsubscribe = store.subscribe(() => {
    if (isOver()) over.resolve();
  });
  const stopListening = onAbort(signal, over.resolve);
  await withDeadline(over.promise, { clock, timeoutMs: raiseWithinMs });
  stopListening();
  unsubscribe();
}

/** Voters and learners of the metadata quorum. */
export function memberIds(node: Pick<RaftNode, 'status'>): readonly number[] {
  const { voters, votersOutgoing, learners } = node.status().members;
  return [...voters, ...votersOutgoing, ...learners];
}

/** Time for brokers to start or be upgraded before the log names those that prevent a raise. */
const logAfterMs = 10 * 60_000;

/**
 * Raises the metadata level when every broker of the cluster supports a higher one. It runs only on the controller.
 *
 * @returns a function that stops it
 */
export function startMetadataLevelUpgrades(
  dependencies: MetadataLevelDependencies & { readonly node: LeadershipSource },
): () => void {
  const { node, store, clock, logger } = dependencies;
  return whileMetadataLeader(node, () => {
    const timer = clock.setTimer(logAfterMs, () => {
      const brokers = brokersBelowLatestLevel(store.state, memberIds(node));
      const levels = { level: metadataLevel(store.state), latest: latestMetadataLevel };
      if (brokers.length > 0) {
        logger.warn(
          { brokers, ...levels },
          'the metadata level cannot be raised: start these brokers with the version of the others, or remove them from the cluster',
        );
      } else if (levels.level < levels.latest && !isLevelHeld(store.state)) {
        logger.warn(
          levels,
          'the metadata level cannot be raised: a broker is down; start it, or remove it from the cluster',
        );
      } else if (levels.level < levels.latest) {
        logger.warn(
          levels,
          'the metadata level is held: run "streambus cluster upgrade finalize" once no rollback is needed',
        );
      }
    });
    const end = startReconciler(dependencies, {
      isAffectedBy: ({ brokersChanged, brokersRemoved }) => brokersChanged.length + brokersRemoved.length > 0,
      findCommands(state) {
        const raise = possibleLevelUpgrade(state, memberIds(node));
        return raise === undefined ? [] : [raise];
      },
      done: 'raised the metadata level: every broker supports it, and brokers of older versions can no longer join',
      failed: 'cannot raise the metadata level; retrying',
    });
    return () => {
      timer.cancel();
      end();
    };
  });
}
