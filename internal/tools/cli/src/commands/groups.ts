import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { defineAlter } from './groups/alter.ts';
import { defineDelete } from './groups/delete.ts';
import { defineDeleteOffsets } from './groups/delete-offsets.ts';
import { defineDescribe } from './groups/describe.ts';
import { defineList } from './groups/list.ts';
import { defineReset } from './groups/reset.ts';

const examples = `
Examples:
  streambus groups list                          those that lag most first
  streambus groups describe billing
  streambus groups reset billing --to-time 2h --dry-run
  streambus groups alter mailers --config share.auto.offset.reset=earliest
  streambus groups delete billing`;

/** `streambus groups …`: how far consumers have read, and who reads. */
export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', examples);
  defineList(command.command('list'), context);
  defineDescribe(command.command('describe'), context);
  defineAlter(command.command('alter'), context);
  defineReset(command.command('reset'), context);
  defineDeleteOffsets(command.command('delete-offsets'), context);
  defineDelete(command.command('delete'), context);
}
