import { checkFields, type Logger, type Rule, warnOnce } from '@streambus/runtime';
import type { CommandKind, CommandOf, MetadataCommand } from '../commands/commands.ts';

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

/** Warns in the log, or without one as a warning of the process. */
export function warnOfField(message: string, logger: Logger | undefined): void {
  if (logger === undefined) warnOnce(message, 'SB_UNKNOWN_OPTION');
  else logger.warn({ code: 'SB_UNKNOWN_OPTION' }, message);
}
