import { type BrokerAction, BrokerError, brokerActions, manageBrokers } from '@streambus/broker-api';
import type { Handovers, Quorum } from '@streambus/cluster';
import {
  admitsDrainedReplicas,
  type ControllerHandler,
  notController,
  transferMetadataLeadership,
} from '@streambus/cluster';
import { errorCode } from '@streambus/kafka';
import {
  type Broker,
  type CallOptions,
  type Demotion,
  MetadataError,
  type MetadataState,
  machineOf,
  tryCommand,
} from '@streambus/metadata';
import type { Clock, Logger } from '@streambus/runtime';
import { clusterErrorName } from '../responses/cluster-errors.ts';
import { listBrokers } from './broker-list.ts';

export interface ManageBrokersDependencies extends Pick<Quorum, 'node' | 'store' | 'membership'> {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Undefined for a single broker. */
  readonly plannedMoves: Pick<Handovers, 'forOperator'> | undefined;
}

/** Drains, demotes, resumes, vacates or promotes a broker, and describes all brokers. */
export function manageBrokersHandler(dependencies: ManageBrokersDependencies): ControllerHandler<typeof manageBrokers> {
  const { store, plannedMoves } = dependencies;
  /** By broker. A drain or demotion may wait for followers after its command has ended, and must not undo a later resume. */
  const untilResume = new Map<number, AbortController>();
  const signalFor = (action: string, brokerId: number): AbortSignal | undefined => {
    if (action === 'resume') {
      untilResume.get(brokerId)?.abort(refused(`broker ${brokerId} was resumed meanwhile`));
      untilResume.delete(brokerId);
    }
    if ((action !== 'drain' && action !== 'demote') || !store.state.brokers.has(brokerId)) return undefined;
    const controller = untilResume.get(brokerId) ?? new AbortController();
    untilResume.set(brokerId, controller);
    return controller.signal;
  };
  return {
    api: manageBrokers,
    operation: ({ action }) => (action === 'describe' ? 'describe' : 'alter'),
    async handle({ action, brokerId }) {
      const run = (call: CallOptions) => act(dependencies, action as BrokerAction, brokerId, call);
      const loss = await (plannedMoves?.forOperator(run, signalFor(action, brokerId)) ?? run({}).then(() => undefined));
      return { errorCode: errorCode('NONE'), errorMessage: loss ?? null, brokers: listBrokers(store.state) };
    },
    refuse: (error) => ({ errorCode: errorCode(clusterErrorName(error)), errorMessage: error.message, brokers: [] }),
  };
}

async function act(
  dependencies: ManageBrokersDependencies,
  action: BrokerAction,
  brokerId: number,
  call: CallOptions,
): Promise<void> {
  const { node, store, membership } = dependencies;
  const arrivalTerm = node.status().term;
  const state = await store.read({ barrier: true });
  const { nodeId, term, leader } = node.status();
  // A controller that was paused finds requests whose senders have given up, and may have asked for the opposite since.
  if (term !== arrivalTerm && action !== 'describe') throw notController(nodeId, leader === nodeId ? 0 : leader);
  switch (action) {
    case 'describe':
      return;
    case 'drain': {
      const { incarnation } = requireBroker(state.brokers.get(brokerId), brokerId);
      await store.drainBroker({ brokerId, incarnation }, call);
      return;
    }
    case 'resume': {
      const broker = requireBroker(state.brokers.get(brokerId), brokerId);
      const { incarnation, status } = broker;
      if (status === 'fenced') throw refused(`broker ${brokerId} is down; it rejoins automatically when it restarts`);
      if (mayRestoreDrain(state, broker)) await store.drainBroker({ brokerId, incarnation });
      await store.unfenceBroker({ brokerId, incarnation });
      const demoted = [...state.brokers.values()].filter(
        (each) => each.demotion && machineOf(each) === machineOf(broker),
      );
      // In one entry, because the controller completes the demotion of a machine.
      const commands = demoted.map(
        (each) =>
          ({ kind: 'updateBroker', brokerId: each.brokerId, incarnation: each.incarnation, demotion: null }) as const,
      );
      if (commands.length > 0) await store.batch({ commands });
      return;
    }
    case 'demote':
      await demote(dependencies, requireBroker(state.brokers.get(brokerId), brokerId), call);
      return;
    case 'vacate':
      await membership.manager.vacate(brokerId);
      return;
    case 'lead':
      await lead(dependencies, brokerId);
      return;
    default:
      throw refused(`the action is ${JSON.stringify(action)}; allowed: ${brokerActions.join(', ')}`);
  }
}

/**
 * Beside brokers of 0.4.0, a drained broker is active for some seconds after a fencing, and then drains itself. It
 * forgets that only if it sees a drain end, so it gets one, unless that would move a leader.
 */
function mayRestoreDrain(state: MetadataState, { brokerId, incarnation, status }: Broker): boolean {
  if (status !== 'active' || admitsDrainedReplicas(state)) return false;
  const answer = tryCommand(state, { kind: 'drainBroker', brokerId, incarnation });
  return answer.status === 'applied' && answer.result.kind === 'drainBroker' && answer.result.movedLeaderCount === 0;
}

/** The brokers of a machine share its disk and network, so they are demoted together, as the controller does it. */
async function demote(dependencies: ManageBrokersDependencies, broker: Broker, call: CallOptions): Promise<void> {
  const { store, clock } = dependencies;
  if (broker.status === 'fenced') throw refused(`broker ${broker.brokerId} is down, so no client waits for it`);
  const running = [...store.state.brokers.values()].filter(({ status }) => status !== 'fenced');
  const isOnMachine = (each: Broker): boolean => machineOf(each) === machineOf(broker);
  if (!running.some((each) => each.status === 'active' && !isOnMachine(each)))
    throw refused('no other machine has an active broker that could take over');
  const sinceMs = broker.demotion?.sinceMs ?? Math.floor(clock.wallTimeMs());
  const demotion: Demotion = { stage: 'demoted', symptom: 'operator', sinceMs };
  await Promise.all(
    running
      .filter(isOnMachine)
      .map(({ brokerId, incarnation }) => store.updateBroker({ brokerId, incarnation, demotion }, call)),
  );
}

async function lead({ node, store, logger }: ManageBrokersDependencies, brokerId: number): Promise<void> {
  const { nodeId } = node.status();
  if (brokerId === nodeId) return;
  if (store.state.brokers.get(brokerId)?.demotion !== undefined)
    throw refused(`broker ${brokerId} is demoted; "streambus cluster resume ${brokerId}" ends that`);
  if (brokerId >= 0) await node.transferLeadership(brokerId);
  else await transferMetadataLeadership({ node, store, logger });
  const { leader } = node.status();
  if (leader === nodeId) throw refused('no other broker that votes on the metadata can lead it now');
  if (leader === 0) throw notController(nodeId, leader);
}

function requireBroker(broker: Broker | undefined, brokerId: number): Broker {
  if (broker !== undefined) return broker;
  throw new MetadataError('UNKNOWN_BROKER', `broker ${brokerId} is not registered`);
}

function refused(message: string): BrokerError {
  return new BrokerError('BROKER_REQUEST_INVALID', message);
}
