import {
  type AdminTransport,
  anyBeyondEnd,
  describeGroups,
  kafkaErrorOf,
  type ListedGroup,
  listGroups,
  readProgress,
  totalLag,
} from '@streambus/client/admin';
import type { Command } from 'commander';
import type { CliContext } from '../../base/context.ts';
import { CliError } from '../../base/errors.ts';
import { addCommonOptions, type CommonOptions } from '../../client/common-options.ts';
import { readConnection } from '../../client/connection.ts';
import { isUnreachableAndDrained } from '../../client/describe-brokers.ts';
import { isGone } from '../../client/groups/found-groups.ts';
import { describeFailures } from '../../client/refusals.ts';
import { readAcrossFailover } from '../../client/silent-brokers.ts';
import { createTransport } from '../../client/transport.ts';
import { printResult, type ResultOptions } from '../../output/result.ts';
import { formatTable } from '../../output/table.ts';
import { advise } from '../../output/warning.ts';
import { warnOfOffsetsBeyondEnd } from './beyond-end.ts';

/** A line of `streambus groups list`. Null: the coordinator or the leaders did not respond. */
interface SummarizedGroup extends ListedGroup {
  readonly members: number | null;
  /** Also null without any committed offset. */
  readonly lag: number | null;
  readonly isBeyondEnd?: true;
}

export function defineList(command: Command, context: CliContext): void {
  command.description('list groups with their lag, the largest first');
  addCommonOptions(command);
  command.action(async (options: CommonOptions) =>
    printGroups(createTransport(await readConnection(options, context), 'cannot list groups'), options, context),
  );
}

/** Prints what is known. @throws CliError afterwards, if a coordinator did not respond */
export async function printGroups(
  transport: AdminTransport,
  options: ResultOptions,
  context: CliContext,
): Promise<void> {
  const { groups, errors, described, progress } = await readAcrossFailover(transport, readGroups);
  const summaries = groups
    .map((group) => ({
      ...group,
      members: described.values.get(group.group)?.members.length ?? (group.state === 'Empty' ? 0 : null),
      lag: totalLag(progress.values.get(group.group) ?? []),
      ...anyBeyondEnd(progress.values.get(group.group) ?? []),
    }))
    .sort((one, other) => (other.lag ?? -1) - (one.lag ?? -1) || (one.group < other.group ? -1 : 1));
  const isUnknown = groups.length === 0 && errors.size > 0;
  printResult(context, options, summaries, isUnknown ? '' : formatSummaries(summaries));
  warnOfOffsetsBeyondEnd(context, progress.values);
  if (errors.size > 0)
    throw new CliError('CLI_FAILED', `groups are missing from the list: ${describeFailures(errors.values())}`);
  const failures = [...described.errors.values(), ...progress.errors.values()].filter(
    (error) => kafkaErrorOf(error) === undefined,
  );
  if (failures.length > 0) throw new CliError('CLI_FAILED', `the list is incomplete: ${describeFailures(failures)}`);
  const unknown = [...progress.errors.values(), ...progress.leaderErrors.values()].filter((error) => !isGone(error));
  if (unknown.length > 0)
    advise(context, `the lag of some groups is unknown: ${describeFailures(unknown)}`, 'SB_PARTIAL_RESULT');
}

async function readGroups(transport: AdminTransport) {
  const { groups, errors: failures } = await listGroups(transport);
  // Without the offsets topic in the metadata, `listGroups` cannot tell that a broker coordinates nothing.
  const errors = new Map(failures);
  for (const [id, error] of failures) if (await isUnreachableAndDrained(transport, id, error)) errors.delete(id);
  const active = groups.filter(({ state }) => state !== 'Empty');
  const [described, progress] = await Promise.all([describeGroups(transport, active), readProgress(transport, groups)]);
  return { groups, errors, described, progress };
}

function formatSummaries(groups: readonly SummarizedGroup[]): string {
  if (groups.length === 0) return 'there are no groups\n';
  const rows = groups.map(({ group, lag, members, state, type }) => [
    group,
    lag === null ? '-' : String(lag),
    members === null ? '?' : String(members),
    state,
    type,
  ]);
  return formatTable(['GROUP', 'LAG', 'MEMBERS', 'STATE', 'TYPE'], rows);
}
