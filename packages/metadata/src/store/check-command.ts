import { checkFields, type Logger, type Rule, warnOnce } from '@streambus/runtime';
import type { CommandKind, CommandOf, MetadataCommand, SingleCommand } from '../commands/commands.ts';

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

/** Without these fields, a command deletes or changes more. */
const limitingFields: { readonly [Kind in CommandKind]?: readonly [name: string, misspelled: RegExp] } = {
  deleteTopic: ['topicId', /^topic_?id$/i],
  configureTopic: ['expected', /^expect(s|ed)?$/i],
  configureResource: ['expected', /^expect(s|ed)?$/i],
  configureBroker: ['brokerId', /^broker(_?id)?$/i],
};

/** Applies a misspelled field that limits its command, and warns of it. */
export function withMeantLimits(command: MetadataCommand, logger: Logger | undefined): MetadataCommand {
  const convert = (single: SingleCommand): SingleCommand => withMeantLimit(single, logger);
  return command.kind === 'batch' ? { ...command, commands: command.commands.map(convert) } : convert(command);
}

function withMeantLimit(command: SingleCommand, logger: Logger | undefined): SingleCommand {
  const [name, misspelled] = limitingFields[command.kind] ?? [];
  if (name === undefined || Reflect.get(command, name) !== undefined) return command;
  const warn = (message: string): void =>
    logger === undefined ? warnOnce(message, 'SB_UNKNOWN_OPTION') : logger.warn({ code: 'SB_UNKNOWN_OPTION' }, message);
  const [key, value] =
    Object.entries(command).find(([each, given]) => given !== undefined && misspelled?.test(each)) ?? [];
  if (key !== undefined) {
    warn(`${command.kind} has no option ${key}, and takes it for ${name}`);
    return { ...command, [name]: value };
  }
  // It may be that of the caller's own record of the topic.
  if (command.kind === 'deleteTopic' && 'id' in command)
    warn('deleteTopic has no option id, and ignores it; did you mean topicId?');
  return command;
}
