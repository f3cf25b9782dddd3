import type { ConfigChange, MetadataCommand, SingleCommand } from './commands.ts';

/**
 * Converts what JavaScript callers pass in place of the declared types, so that a command means the same with every
 * proposer. The state has its settings in Maps, which `Object.entries` would find empty. A number or a boolean stands for
 * its text, and a topic id of null for none.
 */
export function withPlainSettings(command: MetadataCommand): MetadataCommand {
  return command.kind === 'batch' ? { ...command, commands: command.commands.map(convert) } : convert(command);
}

function convert(command: SingleCommand): SingleCommand {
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
