import type { MetadataState } from '@streambus/metadata';

const enableKey = 'streambus.delay.enable';

type Topics = Pick<MetadataState, 'topics'>;

/** Whether a topic accepts delayed records. */
export function isDelaying({ topics }: Topics, topic: string): boolean {
  const text = topics.get(topic)?.configs.get(enableKey);
  return text !== undefined && text.trim().toLowerCase() === 'true';
}

/**
 * Whether a topic is likely to have delayed records. Those of an open transaction remain after the setting is disabled.
 */
export function mayHaveDelayed({ topics }: Topics, topic: string): boolean {
  return topics.get(topic)?.configs.has(enableKey) === true;
}
