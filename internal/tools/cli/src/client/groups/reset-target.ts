import { type OffsetTarget, partitionName, type TopicPartition } from '@streambus/client/admin';
import { isJsonObject } from '@streambus/runtime';
import { InvalidArgumentError } from 'commander';
import { CliError } from '../../base/errors.ts';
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
  readonly offset: number;
}

const forms =
  'the output of "streambus groups describe GROUP --json", or lines of TOPIC,PARTITION,OFFSET as kafka-consumer-groups exports them';

/** Reads saved offsets of a group. @throws CliError */
export function parseOffsets(text: string, group: string, source: string): OffsetTarget {
  const refuse = (problem: string): CliError =>
    new CliError('CLI_USAGE', `the file ${source} ${problem}; allowed: ${forms}`);
  const isJson = /^\s*[[{]/.test(text);
  const listed = isJson ? fromJson(text, group, refuse) : fromLines(text, group, refuse);
  if (listed.length === 0) throw refuse(`has no offsets of ${JSON.stringify(group)}`);
  const offsets = new Map<string, number>();
  for (const { offset, ...partition } of listed) {
    if (offsets.has(partitionName(partition))) throw refuse(`has ${partitionName(partition)} twice`);
    offsets.set(partitionName(partition), offset);
  }
  return { kind: 'listed', offsets, source };
}

type Refuse = (problem: string) => CliError;

function fromJson(text: string, group: string, refuse: Refuse): readonly ListedOffset[] {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw refuse('is not valid JSON');
  }
  const groups = (Array.isArray(value) ? value : [value]).filter(
    (each) => isJsonObject(each) && each['group'] === group,
  );
  const partitions = groups.flatMap((each: Readonly<Record<string, unknown>>) => each['partitions'] ?? []);
  return partitions.flatMap((each) => {
    const { topic, partition, committedOffset: offset } = isJsonObject(each) ? each : {};
    if (offset === null) return [];
    if (typeof topic === 'string' && isCount(partition) && isCount(offset)) return { topic, partition, offset };
    throw refuse(`has the partition ${JSON.stringify(each)}`);
  });
}

/** Exports of several groups begin each line with the group. */
function fromLines(text: string, group: string, refuse: Refuse): readonly ListedOffset[] {
  const lines = text.split(/\r?\n/).map((line, index) => ({ line: line.trim(), number: index + 1 }));
  return lines.flatMap(({ line, number }) => {
    if (line === '') return [];
    const fields = line.split(',').map((field) => field.trim().replace(/^"(.*)"$/, '$1'));
    const [offset, partition] = [fields.pop() ?? '', fields.pop() ?? ''].map((field) =>
      /^\d+$/.test(field) ? Number(field) : undefined,
    );
    const topic = fields.pop();
    if (!isCount(offset) || !isCount(partition) || !topic)
      throw refuse(`has ${JSON.stringify(line)} in line ${number}`);
    return fields.length > 0 && fields.join(',') !== group ? [] : { topic, partition, offset };
  });
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
