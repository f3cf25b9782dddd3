import type { AddOptions } from '@streambus/client';
import { type JobPriority, jobLimits, jobPriorities } from '@streambus/kafka';
import { toError } from '@streambus/runtime';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { CliError } from '../../base/errors.ts';
import { parseJson } from '../../base/parse-json.ts';
import { countOption, onlyOnce, onlyOneChoice } from '../../options/options.ts';
import { toCell } from '../../output/table.ts';
import { durationOption } from './control.ts';

/** The flags that `queues add` and `queues schedule` share. */
export interface JobFlags {
  readonly keep?: number;
  readonly key?: string;
  readonly keyConcurrency?: number;
  readonly priority?: JobPriority;
}

export function addJobFlags(command: Command): void {
  command
    .option('--keep <DURATION>', 'keep the job and its result for this long after it has completed', keepOption)
    .option('--key <KEY>', 'jobs with the same key start in order, and keys take turns')
    .option(
      '--key-concurrency <N>',
      'the number of jobs of --key that may be active at once (default: 1)',
      countOption(1, jobLimits.keyConcurrency),
    )
    .addOption(onlyOneChoice(new Option('--priority <PRIORITY>', 'higher ones start first').choices(jobPriorities)));
}

/** Whether a broker below metadata level 16 would ignore one of the flags. */
export function needsJobFeatures({ keep, key, priority = 'normal' }: JobFlags): boolean {
  return keep !== undefined || key !== undefined || priority !== 'normal';
}

/** The headers of a job. @throws CliError `CLI_USAGE` */
export async function headersOfJob(
  { keep, key, keyConcurrency, priority }: JobFlags,
  others: AddOptions,
): Promise<(readonly [name: string, value: string])[]> {
  if (keyConcurrency !== undefined && key === undefined)
    throw new CliError('CLI_USAGE', '--key-concurrency needs --key; a constant key limits a whole queue');
  const { checkAddOptions, jobHeadersOf } = await import('@streambus/client/tools');
  const options = { ...others, keepMs: keep, key, keyConcurrency, priority };
  try {
    checkAddOptions(options);
  } catch (cause) {
    throw new CliError('CLI_USAGE', toError(cause).message, { cause });
  }
  return jobHeadersOf(options);
}

/** The `--key` that selects jobs. An unset shell variable must not select those of all keys. */
export function keyFilter(): Option {
  return new Option('--key <KEY>', 'only the jobs with this key').argParser(
    onlyOnce((key) => {
      if (key === '') throw new InvalidArgumentError('It must not be empty.');
      return key;
    }),
  );
}

/** Follows "jobs" in a message about those that {@link keyFilter} has selected. */
export function withKey(key: string | undefined): string {
  return key === undefined ? '' : ` with the key ${toCell(key)}`;
}

export function jsonArgument(text: string): string {
  if (parseJson(text) !== undefined) return text;
  throw new InvalidArgumentError(`It must be JSON, such as '{"to":"ann"}' or '"text"'.`);
}

function keepOption(text: string): number {
  const ms = durationOption(text);
  if (ms <= jobLimits.keepMs) return ms;
  throw new InvalidArgumentError('It must be at most 366d.');
}
