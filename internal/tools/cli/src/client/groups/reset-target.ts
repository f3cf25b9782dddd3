import { type OffsetTarget, partitionName, type TopicPartition } from '@streambus/client/admin';
import { isJsonObject, nameSome, rethrowProgrammingError, toError } from '@streambus/runtime';
import { InvalidArgumentError } from 'commander';
import { CliError } from '../../base/errors.ts';
import { isCount, parseJson } from '../../base/parse-json.ts';
import { splitLine } from '../../records/csv-notation.ts';
import { readDuration } from '../start-position.ts';

/** Reads `--by`: records such as `-100`, or a duration such as `-2h`. */
export function changeOption(text: string, nowMs: number): OffsetTarget {
  const sign = text.startsWith('-') ? -1 : 1;
  const amount = text.replace(/^[+-]/, '');
  const durationMs = readDuration(amount);
  if (durationMs !== undefined) return { kind: 'byTime', ms: sign * Math.round(durationMs), nowMs };
  if (/^\d{1,15}$/.test(amount)) return { kind: 'byRecords', records: sign * Number(amount) };
  throw new InvalidArgumentError(
    'Allowed: a number of records (-100, 100) or a duration (-2h, 30m); with a minus, the group goes back.',
  );
}

/** A partition with an offset, as a file has it. */
interface ListedOffset extends TopicPartition {
  /** Null: the group had committed none. */
  readonly offset: number | null;
  readonly hasFinished?: boolean;
}

/** What a file has of one group. */
interface SavedGroup {
  readonly listed: readonly ListedOffset[];
  /** The names of all groups in the file. */
  readonly groups: readonly unknown[];
  readonly isShare?: boolean;
}

/** The target of a reset. */
export type ResetTarget = OffsetTarget & {
  /** For the output of `describe`, which is the whole state of a group: the partitions that had no committed offset. */
  readonly uncommitted?: readonly TopicPartition[];
  /** The names of the partitions in which the saved group had finished records after its offset. */
  readonly withFinished?: ReadonlySet<string>;
  /** Whether the saved group was a share group. */
  readonly isShare?: boolean;
};

const shownGroups = 5;

const forms =
  'the output of "streambus groups describe GROUP --json", or lines of TOPIC,PARTITION,OFFSET as kafka-consumer-groups exports them, or with spaces as for rpk';

/** Reads saved offsets of a group. @throws CliError */
export function parseOffsets(text: string, group: string, source: string): ResetTarget {
  const refuse = (problem: string): CliError =>
    new CliError('CLI_USAGE', `the file ${source} ${problem}; allowed: ${forms}`);
  const isJson = /^\s*[[{]/.test(text);
  const { listed, groups, isShare = false } = isJson ? fromJson(text, group, refuse) : fromLines(text, group, refuse);
  if (listed.length === 0) {
    const others = [...new Set(groups)]
      .filter((each) => each !== undefined && each !== group)
      .map((each) => JSON.stringify(each));
    const advice =
      others.length === 0 ? '' : `; to copy those of ${nameSome(others, shownGroups)}, add --from-group with that name`;
    throw refuse(`has no offsets of ${JSON.stringify(group)}${advice}`);
  }
  const withFinished = new Set<string>();
  const offsets = new Map<string, number>();
  const uncommitted = new Map<string, TopicPartition>();
  for (const { offset, hasFinished, ...partition } of listed) {
    const name = partitionName(partition);
    if (offsets.has(name) || uncommitted.has(name)) throw refuse(`has ${name} twice`);
    if (hasFinished) withFinished.add(name);
    if (offset === null) uncommitted.set(name, partition);
    else offsets.set(name, offset);
  }
  return {
    kind: 'listed',
    offsets,
    source,
    ...(isJson && { uncommitted: [...uncommitted.values()], withFinished, isShare }),
  };
}

type Refuse = (problem: string) => CliError;

function fromJson(text: string, group: string, refuse: Refuse): SavedGroup {
  const value = parseJson(text);
  if (value === undefined) throw refuse('is not valid JSON');
  const all = (Array.isArray(value) ? value : [value]).filter(isJsonObject);
  const groups = all.filter((each) => each['group'] === group);
  const partitions = groups.flatMap((each: Readonly<Record<string, unknown>>) => each['partitions'] ?? []);
  const listed = partitions.flatMap((each) => {
    const { topic, partition, committedOffset: offset, finished } = isJsonObject(each) ? each : {};
    if (typeof topic === 'string' && isCount(partition) && (offset === null || isCount(offset)))
      return { topic, partition, offset, hasFinished: finished !== undefined };
    if (offset === null) return [];
    throw refuse(`has the partition ${JSON.stringify(each)}`);
  });
  return { listed, groups: all.map((each) => each['group']), isShare: groups[0]?.['type'] === 'share' };
}

/** Exports of several groups begin each line with the group. */
function fromLines(text: string, group: string, refuse: Refuse): SavedGroup {
  const lines = text.split(/\r*\n|\r/).flatMap((line, index) => {
    try {
      const isSpaced = /^[\w.-]+ +\d+ +\d+$/.test(line.trim());
      return fromCells(isSpaced ? line.trim().split(/\s+/) : splitLine(line.trim()));
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      throw refuse(`has ${JSON.stringify(line.trim())} in line ${index + 1}, which ${toError(thrown).message}`);
    }
  });
  const listed = lines.filter((line) => (line.group ?? group) === group).map((line) => line.listed);
  return { listed, groups: lines.map((line) => line.group) };
}

function fromCells(
  cells: readonly string[],
): readonly { readonly group: string | undefined; readonly listed: ListedOffset }[] {
  if (cells.length === 0) return [];
  const [topic, partition = '', offset = ''] = cells.slice(-3);
  if (cells.length < 3 || !topic) throw new Error('lacks the topic, the partition or the offset');
  const listed = { topic, partition: readCount(partition, 'partition'), offset: readCount(offset, 'offset') };
  return [{ group: cells.length > 3 ? cells.slice(0, -3).join(',') : undefined, listed }];
}

/** Spreadsheets round a number that they write with an exponent, so it counts only if it has all of its digits. */
function readCount(cell: string, name: string): number {
  const [, fraction = '', exponent] = /^\d(?:\.(\d+))?E\+?(\d+)$/i.exec(cell) ?? [];
  if (Number(exponent) > fraction.length) throw new Error(`has the ${name} ${cell}, whose last digits are missing`);
  if ((/^\d+$/.test(cell) || Number(exponent) === fraction.length) && isCount(Number(cell))) return Number(cell);
  throw new Error(`has ${JSON.stringify(cell)} instead of the ${name}`);
}
