import { type DelayedRecordAction, delayedRecordActions, manageDelayedRecords } from '@streambus/broker-api';
import { decodeRecords, type RequestInputOf, type ResponseOf } from '@streambus/kafka';
import type { Command } from 'commander';
import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../client/common-options.ts';
import { readConnection } from '../client/connection.ts';
import { createTransport } from '../client/transport.ts';
import { countOption } from '../options/options.ts';
import { printResult } from '../output/result.ts';
import { formatTable, shorten } from '../output/table.ts';
import { advise } from '../output/warning.ts';

const examples = `
Examples:
  streambus delayed list mails
  streambus delayed deliver mails 3-1042     the record with this id, now
  streambus delayed delete mails 3-1042`;

const maxListed = 1000;

type DelayedRecord = ResponseOf<typeof manageDelayedRecords>['records'][number];
type Request = Omit<RequestInputOf<typeof manageDelayedRecords>, 'action'>;

/** `streambus delayed …`: records that wait until they are due. */
export function define(command: Command, context: CliContext): void {
  command.addHelpText('after', examples);
  defineList(command.command('list'), context);
  defineAction(command.command('deliver'), context, 'deliver', 'deliver a delayed record now', 'delivered');
  defineAction(command.command('delete'), context, 'delete', 'delete a delayed record', 'deleted');
}

function defineList(command: Command, context: CliContext): void {
  command
    .description('list the delayed records of a topic that are due next')
    .argument('<TOPIC>', 'name of the topic')
    .option('--limit <N>', 'the maximum number of records to list', countOption(1, maxListed), 20);
  addCommonOptions(command);
  command.action(async (topic: string, options: CommonOptions & { readonly limit: number }) => {
    const what = `cannot list the delayed records of ${topic}`;
    const { limit } = options;
    // One record more than the limit shows whether the list is complete.
    const found = await call(options, context, 'list', what, { topic, limit: Math.min(limit + 1, maxListed) });
    const records = found.slice(0, limit).map(toJson);
    const rows = records.map(({ id, due, partition, key, value }) => [
      id,
      due,
      String(partition),
      shorten(key ?? '-'),
      shorten(value ?? '-'),
    ]);
    const table = formatTable(['ID', 'DUE', 'PARTITION', 'KEY', 'VALUE'], rows);
    printResult(context, options, records, rows.length === 0 ? 'there are no delayed records\n' : table);
    if (found.length > limit)
      advise(context, `there are more delayed records; --limit lists up to ${maxListed}`, 'SB_LIST_LIMITED');
    else if (found.length === maxListed)
      advise(context, `only the first ${maxListed} delayed records can be listed`, 'SB_LIST_LIMITED');
  });
}

function defineAction(
  command: Command,
  context: CliContext,
  action: DelayedRecordAction,
  description: string,
  done: string,
): void {
  command
    .description(description)
    .argument('<TOPIC>', 'name of the topic')
    .argument('<ID>', 'id of the record, as `delayed list` shows it');
  addCommonOptions(command);
  command.action(async (topic: string, id: string, options: CommonOptions) => {
    const [, queue, offset] = /^(\d{1,5})-(\d{1,15})$/.exec(id) ?? [];
    if (queue === undefined) throw new CliError('CLI_USAGE', `the id is ${id}; it must have the form 3-1042`);
    const place = { topic, queue: Number(queue), offset: Number(offset) };
    await call(options, context, action, `cannot ${action} the record ${id}`, place);
    printResult(context, options, { id }, `${done} record ${id}\n`);
  });
}

async function call(
  options: CommonOptions,
  context: CliContext,
  action: DelayedRecordAction,
  what: string,
  request: Request,
): Promise<readonly DelayedRecord[]> {
  const transport = createTransport(await readConnection(options, context), what);
  const response = await transport.call(
    'any',
    manageDelayedRecords,
    { ...request, action: delayedRecordActions.indexOf(action) },
    { version: 0 },
  );
  return response.records;
}

function toJson({ queue, offset, partition, dueMs, batch }: DelayedRecord) {
  const [record] = decodeRecords(batch);
  const text = (bytes: Uint8Array | null | undefined): string | null =>
    bytes === null || bytes === undefined ? null : Buffer.from(bytes).toString();
  const due = new Date(dueMs).toISOString();
  return { id: `${queue}-${offset}`, due, partition, key: text(record?.key), value: text(record?.value) };
}
