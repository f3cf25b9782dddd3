import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { defineCheck } from './schemas/check.ts';
import { defineDelete } from './schemas/delete.ts';
import { defineCheckDir } from './schemas/directory/check-dir.ts';
import { defineRegisterDir } from './schemas/directory/register-dir.ts';
import { defineImport } from './schemas/import.ts';
import { defineLevel } from './schemas/level.ts';
import { defineList } from './schemas/list.ts';
import { defineMode } from './schemas/mode.ts';
import { defineRegister } from './schemas/register.ts';
import { defineShow } from './schemas/show.ts';
import { defineTypes } from './schemas/types.ts';

export function define(command: Command, context: CliContext): void {
  defineList(command.command('list'), context);
  defineShow(command.command('show'), context);
  defineRegister(command.command('register'), context);
  defineRegisterDir(command.command('register-dir'), context);
  defineDelete(command.command('delete'), context);
  defineLevel(command.command('level'), context);
  defineMode(command.command('mode'), context);
  defineCheck(command.command('check'), context);
  defineCheckDir(command.command('check-dir'), context);
  defineImport(command.command('import'), context);
  defineTypes(command.command('types'), context);
}
