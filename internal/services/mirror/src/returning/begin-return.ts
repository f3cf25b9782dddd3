import {
  type ConfigureTopicCommand,
  formatCopiedOffsets,
  formatRestoreLoss,
  restoreLossesKey,
} from '@streambus/metadata';
import { nameSome } from '@streambus/runtime';
import type { MirrorDependencies } from '../ports/dependencies.ts';
import { topicMarks } from '../topics/topic-marks.ts';
import type { ReturningTopic } from './find-returning.ts';

/** The end of a partition that was not copied to the source cluster. */
interface Uncopied {
  readonly name: string;
  readonly fromOffset: number;
  readonly count: number;
}

const shownPartitions = 10;

/** Describes the records of returning topics that the source cluster never had; empty if there are none. */
export async function describeUncopied(
  { logEndOffsets }: Pick<MirrorDependencies, 'logEndOffsets'>,
  returning: readonly ReturningTopic[],
): Promise<string> {
  const all = returning.flatMap(({ topic: { name, partitions }, ends }) =>
    ends.slice(0, partitions.length).map((fromOffset, partition) => ({ name, partition, fromOffset })),
  );
  const present = await logEndOffsets(all);
  const unknown = all.map(({ name, partition }) => `${name}-${partition}`).filter((name) => !present.has(name));
  const uncopied = all.flatMap(({ name, partition, fromOffset }): readonly Uncopied[] => {
    const count = (present.get(`${name}-${partition}`) ?? fromOffset) - fromOffset;
    return count > 0 ? [{ name: `${name}-${partition}`, fromOffset, count }] : [];
  });
  return [
    ...(uncopied.length === 0 ? [] : [describeOffsets(uncopied)]),
    ...(unknown.length === 0
      ? []
      : [`an unknown number of records in ${nameSome(unknown)}, whose leaders do not respond`]),
  ].join('; and ');
}

function describeOffsets(uncopied: readonly Uncopied[]): string {
  const total = uncopied.reduce((sum, { count }) => sum + count, 0);
  const shown = uncopied.slice(0, shownPartitions).map(({ name, fromOffset }) => `${name} from offset ${fromOffset}`);
  const others = uncopied.length - shown.length;
  return `${total} offsets that were never copied: ${shown.join(', ')}${others > 0 ? ` and ${others} more partitions` : ''}`;
}

/** The commands that make topics read-only, and store where they will be truncated. */
export function returnCommands(mirror: string, returning: readonly ReturningTopic[]): readonly ConfigureTopicCommand[] {
  return returning.map(({ topic: { name }, sourceId, ends, truncatedLosses }) => {
    const marks = {
      [topicMarks.name]: mirror,
      [topicMarks.topicId]: sourceId,
      [topicMarks.copied]: formatCopiedOffsets({ topicId: sourceId, ends }),
    };
    const changes = Object.entries(marks).map(([key, value]) => ({ operation: 'set', key, value }) as const);
    const value = truncatedLosses.map(formatRestoreLoss).join(',');
    const forget = value === '' ? [] : [{ operation: 'subtract', key: restoreLossesKey, value } as const];
    // The slower of two concurrent stops can leave its mark behind, and the topic would then never be truncated.
    const unmark = { operation: 'delete', key: topicMarks.state } as const;
    return { kind: 'configureTopic', name, changes: [...changes, ...forget, unmark] };
  });
}
