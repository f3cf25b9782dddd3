import { defineOptions, is, showValue } from '@streambus/runtime';
import * as z from 'zod/mini';
import { ClientError, invalid } from '../../support/errors/client-error.ts';
import { optional } from '../../support/options/schemas.ts';
import type { OutgoingRecord } from '../outgoing-record.ts';
import type { AnyCodec, Codec, InputOf } from './codec.ts';
import { codecRule } from './codec.ts';
import { raw } from './codecs.ts';

/** Chooses the partition of a record, from 0 to `partitionCount` - 1. */
export type ChoosePartition = (key: Uint8Array | null, partitionCount: number) => number;

/** A topic and the types of its records. */
export interface Topic<
  Key extends AnyCodec = typeof raw,
  Value extends AnyCodec = typeof raw,
  Name extends string = string,
> {
  readonly name: Name;
  readonly key: Key;
  readonly value: Value;
  /** Default: by the key, as in Kafka's Java client. */
  readonly choosePartition?: ChoosePartition | undefined;
}

export interface TopicDefinition<Key extends AnyCodec, Value extends AnyCodec> {
  /** Default: bytes, a string, or no key. */
  readonly key?: Key | undefined;
  /** Default: bytes, a string, or null. */
  readonly value?: Value | undefined;
  readonly choosePartition?: ChoosePartition | undefined;
}

/** A record of a topic with codecs, to send. */
export type RecordFor<Key extends AnyCodec, Value extends AnyCodec> = Omit<OutgoingRecord, 'key' | 'value'> & {
  readonly value: InputOf<Value>;
} & (undefined extends InputOf<Key> ? { readonly key?: InputOf<Key> } : { readonly key: InputOf<Key> });

/** The value codec of a topic that is given by name. */
export type RawValue = Codec<OutgoingRecord['value'], Buffer | null>;

const readDefinition = defineOptions<TopicDefinition<AnyCodec, AnyCodec>>(
  'topic',
  () =>
    z.object({
      key: optional<AnyCodec>(codecRule),
      value: optional<AnyCodec>(codecRule),
      choosePartition: optional<ChoosePartition>(is.function),
    }),
  invalid,
);

/**
 * Describes a topic once, for all of its producers and consumers.
 *
 * ```ts
 * const orders = topic('orders', { key: text, value: json(Order) });
 * ```
 *
 * @throws ClientError `CLIENT_INVALID` for a name that no cluster accepts, or an invalid option
 */
export function topic<
  Key extends AnyCodec = typeof raw,
  Value extends AnyCodec = typeof raw,
  Name extends string = string,
>(name: Name, definition: TopicDefinition<Key, Value> = {}): Topic<Key, Value, Name> {
  const { key = raw, value = raw, choosePartition } = readDefinition(definition);
  return { name: checkTopicName(name) as Name, key: key as Key, value: value as Value, choosePartition };
}

export function copyTopic({ name, key, value, choosePartition }: Topic<AnyCodec, AnyCodec>): Topic<AnyCodec, AnyCodec> {
  return { name, key, value, choosePartition };
}

export function isTopicName(name: unknown): name is string {
  return typeof name === 'string' && /^[\w.-]{1,249}$/.test(name) && name !== '.' && name !== '..';
}

/** @throws ClientError `CLIENT_INVALID` */
export function checkTopicName(name: unknown): string {
  if (isTopicName(name)) return name;
  const allowed = 'it must have 1 to 249 letters, digits, dots, hyphens and underscores';
  throw new ClientError('CLIENT_INVALID', `the name of a topic is ${showValue(name)}; ${allowed}`);
}
