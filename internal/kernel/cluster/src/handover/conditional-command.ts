import type {
  ChangePartitionCommand,
  CommandAnswer,
  ElectionOutcome,
  MetadataCommand,
  SingleCommand,
  SingleResult,
} from '@streambus/metadata';
import type { Choice } from './choose-successors.ts';
import { keyOf, type MovePlan, partitionIn, partsOf } from './plan-moves.ts';

/** The state machine's limit. */
const maxCommandsPerBatch = 10_000;

/** A command together with the conditions of its handover, in one metadata entry. */
export interface ConditionalCommand {
  readonly command: MetadataCommand;
  /** Successors that do not fit into that entry. They are named before it. */
  readonly earlier: readonly MetadataCommand[];
  /** The result as the original command would have got it; undefined if a condition no longer holds. */
  unwrap(answer: CommandAnswer): CommandAnswer | undefined;
}

/** @param guards - conditions that go into every entry */
export function withConditions(
  original: MetadataCommand,
  { moves, after }: MovePlan,
  { conditions, omitted }: Pick<Choice, 'conditions' | 'omitted'>,
  guards: readonly SingleCommand[],
): ConditionalCommand {
  if (conditions.length + omitted.size + guards.length === 0)
    return { command: original, earlier: [], unwrap: (same) => same };
  const given = partsOf(original);
  const open = new Map(conditions.map((each) => [keyOf(each), each]));
  const parts = given.map((part): SingleCommand => {
    if (part.kind === 'electPreferredLeaders' && part.partitions !== undefined)
      return { ...part, partitions: part.partitions.filter((each) => !omitted.has(keyOf(each))) };
    if (part.kind !== 'changePartition') return part;
    // It is conditional itself, and a change before it would outdate its epoch.
    const leader = open.get(keyOf(part))?.leader;
    open.delete(keyOf(part));
    return leader === undefined ? part : { ...part, leader };
  });
  const rest = [...open.values()];
  const room = maxCommandsPerBatch - guards.length;
  const earlier: MetadataCommand[] = [];
  while (rest.length > 0 && rest.length + parts.length > room)
    earlier.push({ kind: 'batch', commands: [...guards, ...rest.splice(0, room)] });
  // A partition that has no successor gets one if a broker is resumed first, and that changes no epoch before the
  // command. So the condition that it stays follows the command.
  const stays = (each: ChangePartitionCommand): boolean =>
    each.leader === undefined && partitionIn(after, each)?.partitionEpoch === each.partitionEpoch;
  const first = [...guards, ...rest.filter((each) => !stays(each))];
  const commands = [...first, ...parts, ...rest.filter(stays)];
  const partsEnd = first.length + parts.length;

  const restore = (part: SingleCommand | undefined, result: SingleResult): SingleResult => {
    if (part?.kind === 'drainBroker' && result.kind === 'drainBroker') {
      const named = conditions.filter(
        (each) => each.leader !== undefined && moves.get(keyOf(each))?.leader === part.brokerId,
      );
      return { ...result, movedLeaderCount: result.movedLeaderCount + named.length };
    }
    if (part?.kind !== 'electPreferredLeaders' || result.kind !== part.kind || !part.partitions) return result;
    const held = result.elections.values();
    const elections = part.partitions.map(({ name, partition }): ElectionOutcome => {
      const outcome = omitted.has(keyOf({ name, partition })) ? undefined : held.next().value;
      return outcome ?? { name, partition, outcome: 'notAvailable' };
    });
    return { ...result, elections };
  };
  const unwrap = (answer: CommandAnswer): CommandAnswer | undefined => {
    if (answer.status === 'refused') {
      const { commandIndex: index = first.length, ...refusal } = answer.refusal;
      if (index < first.length || index >= partsEnd) return undefined;
      const commandIndex = index - first.length;
      return { ...answer, refusal: original.kind === 'batch' ? { ...refusal, commandIndex } : refusal };
    }
    const all = answer.result.kind === 'batch' ? answer.result.results : [];
    const results = all.slice(first.length, partsEnd).map((result, index) => restore(given[index], result));
    return { ...answer, result: original.kind === 'batch' ? { kind: 'batch', results } : (results[0] as SingleResult) };
  };
  return { command: { kind: 'batch', commands }, earlier, unwrap };
}
