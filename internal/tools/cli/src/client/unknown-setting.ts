import { topicConfigDefinitions } from '@streambus/metadata';
import { suggest } from '@streambus/settings';

/** Suggests the right name for an unknown topic setting; undefined if all are known. */
export function findMistypedTopicSetting(keys: readonly string[]): string | undefined {
  const known = topicConfigDefinitions.map(({ name }) => name);
  for (const key of keys) {
    const name = known.includes(key) ? undefined : suggest(key, known);
    if (name !== undefined) return `there is no setting ${key}; did you mean ${name}?`;
  }
  return undefined;
}
