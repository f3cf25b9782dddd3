import type { MetadataCommand, SingleCommand } from './commands.ts';

/**
 * Converts a Map in `configs` or `expected` to an object. The state has its settings in Maps, so JavaScript callers
 * pass them on, and `Object.entries` would find them empty.
 */
export function withPlainSettings(command: MetadataCommand): MetadataCommand {
  return command.kind === 'batch' ? { ...command, commands: command.commands.map(convert) } : convert(command);
}

function convert(command: SingleCommand): SingleCommand {
  if (command.kind === 'createTopic' && command.configs instanceof Map)
    return { ...command, configs: Object.fromEntries(command.configs) };
  if ((command.kind === 'configureTopic' || command.kind === 'configureResource') && command.expected instanceof Map)
    return { ...command, expected: Object.fromEntries(command.expected) };
  return command;
}
