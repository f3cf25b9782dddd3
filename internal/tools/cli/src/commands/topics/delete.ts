import { readMetadata } from '@streambus/client/admin';
import { describeProtection } from '@streambus/metadata/internal';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { readBackups } from '../../client/backup-status.ts';
import { brokerTimeoutOf } from '../../client/broker-timeout.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { readConnection } from '../../client/connection.ts';
import { requireSameTopics } from '../../client/same-topics.ts';
import { selectProtected } from '../../client/topics/protected-topics.ts';
import { deleteTopics, findMissingTopics, type RefusedTopic, refusedError } from '../../client/topics/topic-changes.ts';
import { type CommandTransport, createTransport } from '../../client/transport.ts';
import { addTopicArgument, type TopicOption, theTopics } from '../../options/topic-argument.ts';
import { type ConfirmOption, confirmOnTerminal } from '../../output/confirm.ts';
import { printResult } from '../../output/result.ts';
import { warn } from '../../output/warning.ts';
import { describeRisk, describeUnsaved, resolveBackup } from './deletion-backup.ts';
import { describeOrphans } from './orphaned-replicas.ts';

interface DeleteOptions extends CommonOptions, TopicOption, ConfirmOption {
  readonly ifExists?: true;
}

type Kind = 'topic' | 'queue';

/** `streambus topics delete`, and `streambus queues delete`, which refuses other topics. */
export function defineDelete(command: Command, context: CliContext, kind: Kind): void {
  command.description(`delete ${kind}s and all their ${contentOf(kind)}`);
  if (kind === 'queue') command.argument('<QUEUE...>', 'names of the queues');
  else addTopicArgument(command, { several: true });
  command
    .option('--if-exists', `succeed if a ${kind} does not exist`)
    .option('--yes', 'do not ask for confirmation on a terminal');
  addCommonOptions(command);
  command.action((names: readonly string[], options: DeleteOptions) =>
    deleteAll(kind, [...new Set(theTopics(names, options))], options, context),
  );
}

const contentOf = (kind: Kind): string => (kind === 'queue' ? 'jobs and schedules' : 'records');

/** Deletes nothing unless every topic exists, and none is known to be protected. */
async function deleteAll(
  kind: Kind,
  names: readonly string[],
  options: DeleteOptions,
  context: CliContext,
): Promise<void> {
  const connection = await readConnection(options, context);
  const brokerTimeoutMs = brokerTimeoutOf(connection);
  const transport = createTransport(connection, `cannot delete ${names.join(', ')}`, {
    needsConfirmation: options.ifExists,
    brokerTimeoutMs,
  });
  const isGone = ({ error }: RefusedTopic): boolean =>
    options.ifExists === true && error === 'UNKNOWN_TOPIC_OR_PARTITION';
  const missing = await findMissingTopics(transport, names);
  const present = names.filter((name) => missing.every(({ topic }) => topic !== name));
  const willAsk = options.yes !== true && context.stdin.isTTY === true && present.length > 0;
  const problems = [
    ...missing.filter((topic) => !isGone(topic)),
    ...(kind === 'queue' ? await findOrdinary(transport, present) : []),
    // Otherwise the broker's own refusal is early enough.
    ...(willAsk || present.length > 1 ? await findProtected(transport, present) : []),
  ];
  if (problems.length > 0) throw refusedError('delete', problems, names.length > 1 ? '; nothing was deleted' : '');
  const { brokers, partitions, topics } = await readMetadata(transport, present);
  const confirm = async (): Promise<void> => {
    const risk = willAsk && describeRisk(await readBackups(transport, brokers.keys(), brokerTimeoutMs), partitions);
    if (risk) context.stderr.write(`${risk}\n`);
    await confirmOnTerminal(context, options, present, (what) => `Delete ${what} with all ${contentOf(kind)}?`);
  };
  await requireSameTopics(
    transport,
    present.map((topic) => ({ topic })),
    confirm,
  );
  const { refused, backup: reported } = await deleteTopics(transport, present, topics);
  const failed = refused.filter((topic) => !isGone(topic));
  const deleted = present.filter((name) => refused.every(({ topic }) => topic !== name));
  const backup = deleted.length === 0 ? 'none' : await resolveBackup(transport, reported);
  const results = names
    .filter((name) => failed.every(({ topic }) => topic !== name))
    .map((topic) =>
      deleted.includes(topic)
        ? { topic, deleted: true, ...(backup !== 'none' && { backup: backup === 'unsupported' ? 'unknown' : backup }) }
        : { topic, deleted: false },
    );
  const lines = results.map(({ topic, deleted: was }) => `${was ? 'deleted' : 'there was no'} ${topic}\n`);
  printResult(context, options, results, lines.join(''));
  const unsaved = describeUnsaved(backup, deleted);
  if (unsaved !== undefined) warn(context, unsaved, 'SB_UNSAVED_DELETION');
  const orphans = describeOrphans(
    brokers,
    partitions.filter(({ topic }) => deleted.includes(topic)),
  );
  if (orphans !== undefined) warn(context, orphans, 'SB_DISK_ORPHANS');
  if (failed.length > 0) throw refusedError('delete', failed, '');
}

async function findOrdinary(transport: CommandTransport, names: readonly string[]): Promise<readonly RefusedTopic[]> {
  const { topics } = await readMetadata(transport, names);
  const reason = 'not a queue; "streambus topics delete" deletes other topics';
  return names.flatMap((topic) => (topics.get(topic)?.isQueue ? [] : { topic, error: 'INVALID_REQUEST', reason }));
}

async function findProtected(transport: CommandTransport, names: readonly string[]): Promise<readonly RefusedTopic[]> {
  const error = 'POLICY_VIOLATION';
  return (await selectProtected(transport, names)).map((topic) => ({
    topic,
    error,
    reason: `${error}: ${describeProtection(topic)}`,
  }));
}
