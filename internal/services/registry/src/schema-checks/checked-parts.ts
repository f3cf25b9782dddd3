import type { ConfigValues } from '@streambus/metadata';
import type { RecordPart } from '../schemas/check-messages.ts';

export const parts: readonly RecordPart[] = ['key', 'value'];

/** Whether the records of a topic with these settings are checked. */
export function hasSchemaChecks(configs: ConfigValues): boolean {
  return configs.size > 0 && parts.some((part) => isChecked(configs, part));
}

export function isChecked(configs: ConfigValues, part: RecordPart): boolean {
  return isTrue(configs.get(part === 'key' ? 'confluent.key.schema.validation' : 'confluent.value.schema.validation'));
}

export function isTrue(value: string | undefined): boolean {
  return value?.trim().toLowerCase() === 'true';
}
