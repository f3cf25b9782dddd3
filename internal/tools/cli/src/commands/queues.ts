import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { defineAdd } from './queues/add.ts';
import { defineChange } from './queues/change-jobs.ts';
import { definePause, defineRateLimit } from './queues/control.ts';
import { defineCount } from './queues/count.ts';
import { defineCreate } from './queues/create.ts';
import { defineDescribe, defineList, defineSchedules } from './queues/describe.ts';
import { defineEmpty } from './queues/empty.ts';
import { defineJobs } from './queues/jobs.ts';
import { defineHolds, defineKeys } from './queues/keys.ts';
import { defineSchedule } from './queues/schedule.ts';
import { defineShow } from './queues/show-job.ts';
import { defineDelete } from './topics/delete.ts';

const examples = `
Examples:
  streambus queues create mails
  streambus queues add mails '{"to":"ann"}' --id welcome-ann
  streambus queues list
  streambus queues jobs mails --state failed
  streambus queues show mails welcome-ann      its progress, result or error
  streambus queues keys mails                  which keys have a backlog
  streambus queues retry mails --all
  streambus queues pause mails
  streambus queues delete mails`;

/** `streambus queues …`: job queues. */
export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', examples);
  defineCreate(command.command('create'), context);
  defineAdd(command.command('add'), context);
  defineList(command.command('list'), context);
  defineDescribe(command.command('describe'), context);
  defineJobs(command.command('jobs'), context);
  defineCount(command.command('count'), context);
  defineShow(command.command('show'), context);
  defineKeys(command.command('keys'), context);
  defineHolds(command.command('holds'), context);
  defineChange(command.command('retry'), context, 'retry');
  defineChange(command.command('promote'), context, 'promote');
  defineChange(command.command('cancel'), context, 'cancel');
  defineChange(command.command('discard'), context, 'discard');
  defineEmpty(command.command('empty'), context);
  defineDelete(command.command('delete'), context, 'queue');
  definePause(command.command('pause'), context, true);
  definePause(command.command('resume'), context, false);
  defineRateLimit(command.command('rate-limit'), context);
  defineSchedule(command.command('schedule'), context);
  defineSchedules(command.command('schedules'), context);
}
