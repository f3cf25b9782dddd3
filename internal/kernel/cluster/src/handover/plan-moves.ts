import {
  applyCommand,
  type CommandAnswer,
  isBeingReassigned,
  type MetadataCommand,
  type MetadataState,
  type Partition,
  partitionsLedBy,
  type SingleCommand,
  type TopicPartition,
} from '@streambus/metadata';

/** A partition whose leader a command replaces, or would replace in a slightly later state. */
export interface Move extends TopicPartition {
  readonly before: Partition;
  readonly leader: number;
  /** The replicas that may take over, the state machine's own choice first. Empty if the leader stays. */
  readonly successors: readonly number[];
  /** Demoted replicas, which take over only if records would be lost otherwise. */
  readonly reserves: readonly number[];
  /** An election of the preferred leader, which can be left out. */
  readonly isOptional: boolean;
  /** Whether the command names the partition, and would move it whichever broker leads it. */
  readonly isNamed: boolean;
}

export interface MovePlan {
  readonly state: MetadataState;
  /** The state after the command. */
  readonly after: MetadataState;
  /** What the command gets in this state. */
  readonly answer: CommandAnswer;
  /** The brokers that give up all their leaderships. */
  readonly leaving: readonly number[];
  /** By {@link keyOf}. */
  readonly moves: ReadonlyMap<string, Move>;
}

export function keyOf({ name, partition }: TopicPartition): string {
  return `${name}-${partition}`;
}

export function partsOf(command: MetadataCommand): readonly SingleCommand[] {
  return command.kind === 'batch' ? command.commands : [command];
}

/** The broker whose leaderships a command moves by choice. A broker fences itself only when it stops. */
export function leavingBroker(command: SingleCommand, ownId: number): number | undefined {
  const isLeaving =
    command.kind === 'drainBroker' ||
    (command.kind === 'updateBroker' && Boolean(command.demotion)) ||
    (command.kind === 'fenceBroker' && command.brokerId === ownId);
  return isLeaving ? command.brokerId : undefined;
}

/** The partitions that a command names, if it can replace their leaders. */
export function namedPartitions(command: SingleCommand, state: MetadataState): readonly TopicPartition[] {
  switch (command.kind) {
    case 'electPreferredLeaders':
      return command.partitions ?? [];
    case 'beginReassignment': {
      // Only a reassignment that replaces another one removes replicas at once.
      const partition = partitionIn(state, command);
      return partition !== undefined && isBeingReassigned(partition) ? [command] : [];
    }
    case 'finishReassignment':
    case 'cancelReassignment':
      return [command];
    default:
      return [];
  }
}

export function partitionIn({ topics }: MetadataState, { name, partition }: TopicPartition): Partition | undefined {
  return topics.get(name)?.partitions[partition];
}

/** Tries a command on the state, to find the running leaders that it replaces. */
export function planMoves(state: MetadataState, command: MetadataCommand, ownId: number): MovePlan {
  const { state: after, answer, delta } = applyCommand(state, command);
  const parts = partsOf(command);
  const elected = new Set(
    parts.flatMap((part) => (part.kind === 'electPreferredLeaders' ? (part.partitions ?? []).map(keyOf) : [])),
  );
  const moves = new Map<string, Move>();
  const add = ({ name, partition }: TopicPartition, isNamed: boolean): void => {
    const where = { name, partition };
    const before = partitionIn(state, where);
    const key = keyOf(where);
    if (before?.leader === undefined || before.replicas.length === 1 || moves.has(key)) return;
    const isOptional = elected.has(key);
    const { leader, isr = [] } = partitionIn(after, where) ?? {};
    const chosen = leader === undefined || leader === before.leader ? [] : [leader];
    const isOther = (id: number): boolean =>
      id !== leader && id !== before.leader && before.isr.includes(id) && after.brokers.get(id)?.status === 'active';
    const others = chosen.length === 0 || isOptional ? [] : isr.filter(isOther);
    const reserves = others.filter((id) => after.brokers.get(id)?.demotion !== undefined);
    const successors = [...chosen, ...others.filter((id) => !reserves.includes(id))];
    moves.set(key, { name, partition, before, leader: before.leader, successors, reserves, isOptional, isNamed });
  };
  for (const part of parts) for (const where of namedPartitions(part, state)) add(where, true);
  const leaving: number[] = [];
  for (const brokerId of new Set(parts.map((part) => leavingBroker(part, ownId)))) {
    const broker = brokerId === undefined ? undefined : state.brokers.get(brokerId);
    if (broker === undefined || broker.status === 'fenced' || delta === undefined) continue;
    const countBefore = moves.size;
    for (const { name, index } of partitionsLedBy(state, broker.brokerId)) add({ name, partition: index }, false);
    // A broker that is fit to lead can get a leadership before the command is committed.
    const isFit = broker.status === 'active' && broker.demotion === undefined;
    if (isFit || moves.size > countBefore) leaving.push(broker.brokerId);
  }
  for (const change of delta?.partitions ?? []) if (change.before?.leader !== change.after?.leader) add(change, false);
  return { state, after, answer, leaving, moves };
}
