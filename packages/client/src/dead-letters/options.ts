import { defineOptions, is, type OptionsReader, type Rule } from '@streambus/runtime';
import * as z from 'zod/mini';
import type { ReceivedRecord } from '../consumer/read/received-record.ts';
import type { AnyCodec } from '../records/topics/codec.ts';
import { isTopic } from '../records/topics/subscription.ts';
import type { Topic } from '../records/topics/topic.ts';
import { invalid } from '../support/errors/client-error.ts';
import { optional, required } from '../support/options/schemas.ts';
import type { AnyRecord, DeadLetter } from './dead-letter.ts';

/** A topic name, or the result of `topic()`. */
export type NamedTopic = string | Topic<AnyCodec, AnyCodec>;

/** Selects dead letters. All conditions must hold. */
export interface DeadLetterFilter<Item = ReceivedRecord> {
  /** Only records that failed in this topic. Default: any. */
  readonly source?: NamedTopic | undefined;
  /** Only records that failed in this group. Default: any. */
  readonly group?: string | undefined;
  /** Only dead letters that were written at or after this time. Default: all. */
  readonly since?: Date | undefined;
  /** Only dead letters for which this returns true. Default: all. */
  readonly filter?: ((letter: DeadLetter<Item>) => boolean | PromiseLike<boolean>) | undefined;
  /** Also selects dead letters that were replayed before. Default false. */
  readonly includeReplayed?: boolean | undefined;
  /** Also selects dead letters that were dismissed. Default false. */
  readonly includeDismissed?: boolean | undefined;
  /** Makes the call reject with the signal's reason. A replay first finishes the records that it is sending. */
  readonly signal?: AbortSignal | undefined;
}

/** Options of `replayDeadLetters`. */
export interface ReplayOptions<Item = ReceivedRecord> extends DeadLetterFilter<Item> {
  /**
   * The topic in which the records failed. It is required, because whoever may write dead letters could otherwise
   * choose the topics to which your user writes.
   */
  readonly source: NamedTopic;
  /**
   * Sends the records to this topic, partitioned by key, such as one that only the failed group reads. Default: their
   * partitions of `source`, where every group receives them again.
   */
  readonly to?: NamedTopic | undefined;
  /**
   * Allows a compacted destination, where a replayed record replaces any newer value of its key. Without it, the
   * destination's settings are read, which needs the DescribeConfigs permission. Default false.
   */
  readonly overwrite?: boolean | undefined;
  /**
   * Completes a dead letter from its source offset even if it has nothing else to recognize its record by, as with a
   * share group that copies only positions. Set it if `source` was not recreated or imported since. Default false.
   */
  readonly trustOffsets?: boolean | undefined;
}

/** Options of `dismissDeadLetters`. At least one condition is required; `filter: () => true` selects all. */
export type DismissOptions<Item = ReceivedRecord> = Omit<
  DeadLetterFilter<Item>,
  'includeReplayed' | 'includeDismissed'
>;

export const topicRule: Rule = [isTopic, 'a topic name or the result of topic()'];
const dateRule: Rule = [(value) => value instanceof Date && !Number.isNaN(value.getTime()), 'a valid Date'];

const conditions = () => ({
  group: optional<string>(is.nonEmptyString),
  since: optional<Date>(dateRule),
  filter: optional<DeadLetterFilter<AnyRecord>['filter']>(is.function),
  signal: optional<AbortSignal>(is.signal),
});

const selection = () => ({
  ...conditions(),
  includeReplayed: optional<boolean>(is.boolean),
  includeDismissed: optional<boolean>(is.boolean),
});

export const readDismissOptions: OptionsReader<DismissOptions<AnyRecord>> = defineOptions(
  'dismissDeadLetters',
  () => z.object({ source: optional<NamedTopic>(topicRule), ...conditions() }),
  invalid,
);

export const readListOptions: OptionsReader<DeadLetterFilter<AnyRecord>> = defineOptions(
  'listDeadLetters',
  () => z.object({ source: optional<NamedTopic>(topicRule), ...selection() }),
  invalid,
);

export const readReplayOptions: OptionsReader<ReplayOptions<AnyRecord>> = defineOptions(
  'replayDeadLetters',
  () =>
    z.object({
      source: required<NamedTopic>(topicRule),
      to: optional<NamedTopic>(topicRule),
      overwrite: optional<boolean>(is.boolean),
      trustOffsets: optional<boolean>(is.boolean),
      ...selection(),
    }),
  invalid,
);
