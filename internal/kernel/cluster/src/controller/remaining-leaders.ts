import { type Broker, type CommandOf, handsOver, type MetadataState, partitionsLedBy } from '@streambus/metadata';
import { type ReconcilerDependencies, startReconciler } from './reconciler.ts';

/** A drained broker without handovers could lose records in a move that no operator has asked for. */
function isDrained(broker: Broker): boolean {
  return broker.status === 'draining' && handsOver(broker);
}

function shouldNotLead(broker: Broker | undefined): boolean {
  return broker !== undefined && (isDrained(broker) || broker.demotion !== undefined);
}

/** They name the partitions, because a second drain or demotion could undo a resume that is committed before it. */
function dueMoves(state: MetadataState): CommandOf<'changePartition'>[] {
  const { brokers, brokerLoads } = state;
  return [...brokers.values()]
    .filter((broker) => shouldNotLead(broker) && brokerLoads.get(broker.brokerId)?.leaderCount)
    .flatMap((broker) =>
      partitionsLedBy(state, broker.brokerId).flatMap(({ name, index, partition: { isr, partitionEpoch } }) => {
        const active = isr.filter((id) => brokers.get(id)?.status === 'active');
        const lastResort = isDrained(broker) ? active[0] : undefined;
        const leader = active.find((id) => brokers.get(id)?.demotion === undefined) ?? lastResort;
        return leader === undefined ? [] : { kind: 'changePartition', name, partition: index, partitionEpoch, leader };
      }),
    );
}

/**
 * Moves the leaderships that a drained or demoted broker has kept or got for lack of another replica, once a better one
 * is in sync.
 *
 * @returns a function that stops the task
 */
export function moveRemainingLeaders(dependencies: ReconcilerDependencies): () => void {
  const isMisplaced = (leader: number | undefined): boolean =>
    leader !== undefined && shouldNotLead(dependencies.store.state.brokers.get(leader));
  return startReconciler(dependencies, {
    isAffectedBy: (delta) =>
      delta.brokersChanged.length > 0 || delta.partitions.some(({ after }) => isMisplaced(after?.leader)),
    findCommands: dueMoves,
    done: 'moved leaderships off a drained or demoted broker',
    failed: 'cannot move leaderships off a drained or demoted broker; retrying',
  });
}
