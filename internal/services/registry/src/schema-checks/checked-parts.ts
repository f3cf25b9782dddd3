import type { ConfigValues, MetadataDelta, MetadataState } from '@streambus/metadata';
import type { RecordPart } from '../schemas/check-messages.ts';

export const parts: readonly RecordPart[] = ['key', 'value'];

/** Whether the records of a topic with these settings are checked. */
export function hasSchemaChecks(configs: ConfigValues): boolean {
  return configs.size > 0 && parts.some((part) => isChecked(configs, part));
}

/** Whether the content of records is to be checked. It applies only to the parts that {@link isChecked} names. */
export function checksContent(configs: ConfigValues): boolean {
  return isTrue(configs.get('streambus.schema.validation.content'));
}

/** The topics, or the changed ones, that ask for checks of content, but of neither keys nor values. */
export function findIdleContentChecks({ topics }: MetadataState, delta?: MetadataDelta): readonly string[] {
  const changed = delta && [
    ...delta.topicsCreated,
    ...delta.topicsConfigured.flatMap((name) => topics.get(name) ?? []),
  ];
  return (changed ?? [...topics.values()])
    .filter(({ configs }) => checksContent(configs) && !hasSchemaChecks(configs))
    .map(({ name }) => name);
}

export function isChecked(configs: ConfigValues, part: RecordPart): boolean {
  return isTrue(configs.get(part === 'key' ? 'confluent.key.schema.validation' : 'confluent.value.schema.validation'));
}

function isTrue(value: string | undefined): boolean {
  return value?.trim().toLowerCase() === 'true';
}
