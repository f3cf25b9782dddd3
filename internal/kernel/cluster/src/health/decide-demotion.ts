import { type Broker, type Demotion, type MetadataState, machineOf } from '@streambus/metadata';
import type { Suspect } from './diagnosis.ts';

/** For how long a broker must be well before each step back, after the first demotion. */
const firstWaitMs = 5000;
const maxWaitMs = 600_000;

export interface Situation extends Pick<MetadataState, 'brokers' | 'brokerLoads'> {
  /** Whether `broker.demotion.mode` is `act`. */
  readonly mayAct: boolean;
  readonly suspect: Suspect | undefined;
  /** For how long the demoted brokers have been well in their present stage. */
  readonly wellForMs: number;
  /** Demotions of any broker that followed each other closely, including a present one. */
  readonly streak: number;
  /** The time since a demotion ended because another machine was slow. */
  readonly sinceUnhelpfulMs: number;
  readonly wallTimeMs: number;
}

export interface DemotionChange {
  readonly brokers: readonly Broker[];
  readonly demotion: Demotion | null;
  readonly reason: 'slow' | 'well' | 'another broker is slow' | 'turned off';
}

/**
 * Decides the next step. The brokers of a machine share its disk and network, so they take each step together.
 *
 * ```text
 *          slow              well                 well
 * normal ───────► demoted ─────────► recovering ───────► normal
 *                    ▲───────────────────┘ slow
 * ```
 */
export function decideDemotion(situation: Situation): DemotionChange | undefined {
  const { mayAct, suspect, wellForMs, streak, sinceUnhelpfulMs } = situation;
  const brokers = [...situation.brokers.values()].filter(({ demotion }) => demotion !== undefined);
  const waitMs = Math.min(maxWaitMs, firstWaitMs * 2 ** Math.max(0, streak - 1));
  const [first] = brokers;
  // Slowness that follows the load from one broker to the next is not cured by demotions.
  if (first?.demotion === undefined)
    return mayAct && sinceUnhelpfulMs >= waitMs - firstWaitMs ? demoteSuspect(situation) : undefined;
  if (brokers.some(({ demotion }) => demotion?.symptom === 'operator')) return undefined;
  if (!mayAct) return { brokers, demotion: null, reason: 'turned off' };
  const slow = suspect && situation.brokers.get(suspect.brokerId);
  if (slow !== undefined) {
    if (machineOf(slow) !== machineOf(first)) return { brokers, demotion: null, reason: 'another broker is slow' };
    return slow.demotion?.stage === 'demoted' ? undefined : demoteSuspect(situation);
  }
  if (wellForMs < waitMs) return undefined;
  const demotion = first.demotion.stage === 'demoted' ? { ...first.demotion, stage: 'recovering' as const } : null;
  return { brokers, demotion, reason: 'well' };
}

function demoteSuspect({ brokers, brokerLoads, suspect, wallTimeMs }: Situation): DemotionChange | undefined {
  const slow = suspect && brokers.get(suspect.brokerId);
  if (suspect === undefined || slow === undefined) return undefined;
  const all = [...brokers.values()];
  const isOnMachine = (broker: Broker): boolean => machineOf(broker) === machineOf(slow);
  const isDown = ({ brokerId, status }: Broker): boolean =>
    status === 'fenced' && brokerLoads.get(brokerId)?.replicaCount !== 0;
  if (all.some((broker) => !isOnMachine(broker) && isDown(broker))) return undefined;
  const { symptom, peerId } = suspect;
  return {
    brokers: all.filter((broker) => isOnMachine(broker) && broker.status !== 'fenced'),
    demotion: { stage: 'demoted', symptom, ...(peerId !== undefined && { peerId }), sinceMs: Math.floor(wallTimeMs) },
    reason: 'slow',
  };
}
