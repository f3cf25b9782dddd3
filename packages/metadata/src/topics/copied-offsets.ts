import type { ConfigValues } from '../state/state.ts';

/** The topic setting with {@link CopiedOffsets}. */
export const copiedOffsetsKey = 'streambus.mirror.copied';

/** Whether the leaders of a topic remove acknowledged records, so that it can follow another cluster. */
export function isReturning(configs: ConfigValues): boolean {
  return configs.get('streambus.mirror.state') === 'returning';
}

/** A topic of another cluster that begins with the same records. */
export interface CopiedOffsets {
  readonly topicId: string;
  /** For each partition, the offset up to which both topics have the same records. */
  readonly ends: readonly number[];
}

/** Cached, because a topic's settings are read once per partition. */
const parsed = new WeakMap<ConfigValues, CopiedOffsets>();

/** The value of {@link copiedOffsetsKey}. */
export function formatCopiedOffsets({ topicId, ends }: CopiedOffsets): string {
  return `${topicId} ${ends.join(',')}`;
}

/** Reads {@link copiedOffsetsKey}; undefined if a topic does not have it, or not in this form. */
export function copiedOffsetsOf(configs: ConfigValues): CopiedOffsets | undefined {
  const text = configs.get(copiedOffsetsKey);
  if (text === undefined) return undefined;
  const known = parsed.get(configs);
  if (known !== undefined) return known;
  const match = /^([\w-]+) (\d+(?:,\d+)*)$/.exec(text);
  if (match === null) return undefined;
  const [, topicId = '', ends = ''] = match;
  const copied = { topicId, ends: ends.split(',').map(Number) };
  parsed.set(configs, copied);
  return copied;
}

/** Whether a topic that fails back is read-only already, and not truncated yet. */
export function isBeforeTruncation(configs: ConfigValues): boolean {
  return configs.has('mirror.name') && configs.has(copiedOffsetsKey) && !configs.has('streambus.mirror.state');
}
