import { CliError } from '../../base/errors.ts';
import type { PartitionSelector } from '../../client/leader-elections.ts';
import type { GroupOption } from '../../options/group-argument.ts';

/** Kafka's tool names partitions as `orders:0,3`. */
export function partitionsOption(
  text: string,
  earlier: readonly PartitionSelector[] = [],
): readonly PartitionSelector[] {
  const [, topic = text, partitions] = /^(.+):(\d+(?:,\d+)*)$/.exec(text) ?? [];
  return [
    ...earlier,
    ...(partitions?.split(',').map((partition) => ({ topic, partition: Number(partition) })) ?? [topic]),
  ];
}

/** Reads `<GROUP> [PARTITION...]`, which Kafka's tool writes as `--group` and `--topic`. @throws CliError */
export function readGroupAndPartitions(
  first: string | undefined,
  others: readonly string[],
  options: GroupOption & { readonly topic?: readonly PartitionSelector[] },
): readonly [group: string, partitions: readonly PartitionSelector[]] {
  const named = [...new Set(options.group)];
  if (named.length > 1) throw new CliError('CLI_USAGE', `more than one group: ${named.join(', ')}; allowed: one`);
  const [group, ...names] = [...named, ...(first === undefined ? [] : [first]), ...others];
  if (group === undefined) throw new CliError('CLI_USAGE', "missing required argument 'GROUP'");
  return [group, [...names, ...(options.topic ?? [])]];
}
