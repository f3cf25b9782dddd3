import type { GroupState } from '../api/requests.ts';
import type { InitialDelay } from './initial-delay.ts';

/**
 * Where a classic group is between two generations, with the data that exists only there. The rules are in
 * docs/internals/specifications/rebalances.md.
 *
 * ```text
 *             join phase                  a generation with members
 * vacant --> gathering --+--> assigning --> working
 *   ^                    |        |            |
 *   |        rollCall ---+        |            |
 *   |          ^         |        |            |
 *   |          +---------|--------+------------+  a cause for a rebalance
 *   +--------------------+  no member is left
 * ```
 */
export type Phase =
  | { readonly name: 'vacant' }
  /** The group was vacant, so it cannot know who will join. Only time ends this phase. */
  | { readonly name: 'gathering'; readonly delay: InitialDelay }
  /** The group waits for the members and the reserved ids that it knows. */
  | { readonly name: 'rollCall' }
  | GenerationPhase
  | { readonly name: 'deleted' };

/** A generation with members: `assigning` until the leader's assignment is durable, then `working`. */
export interface GenerationPhase {
  readonly name: 'assigning' | 'working';
  /** The ids of the members that have not sent SyncGroup in this generation, in the order in which they expire. */
  readonly owingSync: Set<string>;
}

/** The state that the Kafka protocol reports for each phase. */
export const stateOfPhase: Readonly<Record<Phase['name'], GroupState>> = {
  vacant: 'Empty',
  gathering: 'PreparingRebalance',
  rollCall: 'PreparingRebalance',
  assigning: 'CompletingRebalance',
  working: 'Stable',
  deleted: 'Dead',
};

export function isGeneration(phase: Phase): phase is GenerationPhase {
  return phase.name === 'assigning' || phase.name === 'working';
}

/** The phase of a generation that was loaded or converted. Its members are taken to have their assignments. */
export function adoptedGeneration(): GenerationPhase {
  return { name: 'working', owingSync: new Set() };
}
