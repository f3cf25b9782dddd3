import { copiedPartsOf, partsKey } from '@streambus/broker-api';
import { schemasTopicName } from '@streambus/kafka';
import {
  type ConfigureTopicCommand,
  type ConfigValues,
  conditionsFromLevel,
  metadataLevel,
  submitEach,
  type Topic,
} from '@streambus/metadata';
import type { MirrorDefinition } from '../definition/mirror-definition.ts';
import { createTopicFilter } from '../definition/name-patterns.ts';
import type { MirrorDependencies } from '../ports/dependencies.ts';
import { topicMarks } from './topic-marks.ts';

/** The part of a topic whose schedules and delayed records are copies, which follow the source. */
export const delaysPart = 'delays';

/** Every topic has the value, so a long list of groups is left out. */
const maxGroupsLength = 1000;

export const followsDelays = (configs: ConfigValues): boolean => copiedPartsOf(configs).parts.includes(delaysPart);

/** The change that notes what a mirror copies. */
export function partsChange(
  { also, topics, groups }: MirrorDefinition,
  withDelays: boolean,
): ConfigureTopicCommand['changes'][number] {
  const schemas = createTopicFilter(topics)(schemasTopicName) ? ['schemas'] : [];
  const parts = [...also, ...schemas, ...(withDelays ? [delaysPart] : [])];
  const value = `${parts.join(',')};${groups.length > maxGroupsLength ? '' : groups.trim()}`;
  return value === ';' ? { operation: 'delete', key: partsKey } : { operation: 'set', key: partsKey, value };
}

/** Brings the notes of a mirror's topics up to date. @param adopted - topics that get {@link delaysPart}, by id */
export async function noteParts(
  dependencies: Pick<MirrorDependencies, 'clock' | 'store'>,
  definition: MirrorDefinition,
  topics: readonly Topic[],
  adopted: ReadonlySet<string> = new Set(),
): Promise<void> {
  if (metadataLevel(dependencies.store.state) < conditionsFromLevel) return;
  const commands = topics.flatMap(({ name, topicId, configs }): ConfigureTopicCommand[] => {
    const change = partsChange(definition, followsDelays(configs) || adopted.has(topicId));
    const before = configs.get(partsKey) ?? '';
    if (before === (change.operation === 'delete' ? '' : change.value)) return [];
    const expected = { [partsKey]: before, [topicMarks.name]: definition.name };
    return [{ kind: 'configureTopic', name, changes: [change], expected }];
  });
  if (commands.length > 0) await submitEach(dependencies, commands);
}
