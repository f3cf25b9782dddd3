import type { CommandKind, ConfigChange, MetadataCommand, SingleCommand } from './commands.ts';

type Warn = (message: string) => void;

/** Converts what JavaScript callers pass in place of the declared types, so that a command means the same everywhere. */
export function intendedCommand(command: MetadataCommand, warn: Warn): MetadataCommand {
  const convert = (single: SingleCommand): SingleCommand => withPlainValues(withLimitingField(single, warn));
  return command.kind === 'batch' ? { ...command, commands: command.commands.map(convert) } : convert(command);
}

/** Without these fields, a command deletes or changes more. */
const limitingFields: { readonly [Kind in CommandKind]?: readonly [name: string, misspelled: RegExp] } = {
  deleteTopic: ['topicId', /^topic_?id$/i],
  configureTopic: ['expected', /^expect(s|ed)?$/i],
  configureResource: ['expected', /^expect(s|ed)?$/i],
  configureBroker: ['brokerId', /^broker(_?id)?$/i],
};

/** Applies a misspelled field that limits its command. */
function withLimitingField(command: SingleCommand, warn: Warn): SingleCommand {
  const [name, misspelled] = limitingFields[command.kind] ?? [];
  if (name === undefined || Reflect.get(command, name) !== undefined) return command;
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

/**
 * The state has its settings in Maps, which `Object.entries` would find empty. A number or a boolean stands for its text,
 * and a topic id of null for none.
 */
function withPlainValues(command: SingleCommand): SingleCommand {
  switch (command.kind) {
    case 'createTopic':
      return command.configs ? { ...command, configs: plainSettings(command.configs) } : command;
    case 'deleteTopic':
      return command.topicId === null ? { kind: command.kind, name: command.name } : command;
    case 'configureBroker':
      return { ...command, changes: command.changes.map(plainChange) };
    case 'configureTopic':
    case 'configureResource':
      return {
        ...command,
        changes: command.changes.map(plainChange),
        ...(command.expected && { expected: plainSettings(command.expected) }),
      };
    default:
      return command;
  }
}

function plainSettings(settings: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const entries: [string, string][] = settings instanceof Map ? [...settings] : Object.entries(settings);
  return Object.fromEntries(entries.map(([key, value]) => [key, textOf(value)]));
}

function plainChange(change: ConfigChange): ConfigChange {
  return change.operation === 'delete' ? change : { ...change, value: textOf(change.value) };
}

function textOf(value: string): string {
  return ['number', 'bigint', 'boolean'].includes(typeof value) ? String(value) : value;
}
