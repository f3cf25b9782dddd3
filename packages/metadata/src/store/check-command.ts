import { checkFields, type Logger, type Rule } from '@streambus/runtime';
import type { CommandKind, CommandOf, MetadataCommand } from '../commands/commands.ts';
import type { Refusal } from '../commands/results.ts';
import { conditionsFromLevel, metadataFeature, metadataLevel } from '../features/metadata-level.ts';
import type { MetadataState } from '../state/state.ts';
import { applyCommand } from '../state-machine/apply-command.ts';

/** The codec and the state machine check the value. */
const unchecked: Rule = [() => true, 'any value'];
/** The string would count as true, and delete all other settings. */
const replace: Rule = [(value) => value !== 'false', 'true or false, and not a string'];

/** A command succeeds without these fields, so a misspelled one would go unnoticed. */
const optionalFields: { readonly [Kind in CommandKind]?: { readonly [Name in keyof CommandOf<Kind>]?: Rule } } = {
  registerBroker: {
    rack: unchecked,
    machine: unchecked,
    supportedFeatures: unchecked,
    previousIncarnation: unchecked,
    mayHaveLostTail: unchecked,
  },
  updateBroker: { demotion: unchecked, endpoints: unchecked, rack: unchecked, supportedFeatures: unchecked },
  createTopic: { configs: unchecked },
  deleteTopic: { topicId: unchecked },
  configureTopic: { replace, expected: unchecked },
  configureBroker: { replace, brokerId: unchecked },
  configureResource: { replace, expected: unchecked },
  addPartitions: { replicas: unchecked },
  changePartition: {
    leaderEpoch: unchecked,
    isr: unchecked,
    leader: unchecked,
    replicas: unchecked,
    startOffset: unchecked,
  },
  electPreferredLeaders: { partitions: unchecked },
  expireDelegationToken: { expiresMs: unchecked },
};

/** Warns of misspelled optional fields. @throws TypeError */
export function checkOptionalFields(command: MetadataCommand, logger: Logger | undefined): void {
  for (const each of command.kind === 'batch' ? command.commands : [command]) {
    const rules = optionalFields[each.kind];
    if (rules !== undefined) checkFields<object>(each.kind, each, rules, logger);
  }
}

/** The refusal that a command would get for its `expected` values, at a level whose state machine ignores them. */
export function unenforcedCondition(state: MetadataState, command: MetadataCommand): Refusal | undefined {
  if (metadataLevel(state) >= conditionsFromLevel) return undefined;
  const commands = command.kind === 'batch' ? command.commands : [command];
  if (!commands.some((each) => 'expected' in each)) return undefined;
  const featureLevels = new Map(state.featureLevels).set(metadataFeature, conditionsFromLevel);
  const { answer } = applyCommand({ ...state, featureLevels }, command);
  return answer.status === 'refused' && answer.refusal.code === 'STALE_CONFIG' ? answer.refusal : undefined;
}
