import type { MetadataState } from '@streambus/metadata';

const enableKey = 'streambus.delay.enable';

type Topics = Pick<MetadataState, 'topics'>;

/** Whether records of a topic may be due later. */
export function isDelaying({ topics }: Topics, topic: string): boolean {
  const text = topics.get(topic)?.configs.get(enableKey);
  return text !== undefined && text.trim().toLowerCase() === 'true';
}

/** Whether a topic may have delayed records from before. Those of an open transaction outlive a setting that is switched off. */
export function mayHaveDelayed({ topics }: Topics, topic: string): boolean {
  return topics.get(topic)?.configs.has(enableKey) === true;
}
