import { topicName } from '../admin/topic-name.ts';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import type { DecodedRecord } from '../consumer/read/received-record.ts';
import { loadCodec } from '../producer/compress.ts';
import type { CompressedTopic } from '../producer/topic-sender.ts';
import type { OutgoingHeaders } from '../records/outgoing-headers.ts';
import type { OutgoingRecord } from '../records/outgoing-record.ts';
import type { AnyCodec } from '../records/topics/codec.ts';
import { raw } from '../records/topics/codecs.ts';
import type { Topic } from '../records/topics/topic.ts';
import { ClientError } from '../support/errors/client-error.ts';
import { messageOf } from '../support/options/callbacks.ts';
import { warnIfCompacted } from './dead-letter-topic.ts';
import { causesOf, describe, fieldOf, textOf } from './thrown.ts';

/** Sends a record through the client, or in a transaction. */
export type SendRecord = (topic: Topic, record: OutgoingRecord) => Promise<unknown>;

/** A record that gets no further attempt. */
export interface FailedRecord {
  readonly record: DecodedRecord;
  readonly group: string;
  readonly attempts: number;
  readonly cause: unknown;
}

/** What to drop from a dead letter that is too large for its topic. */
interface Omission {
  readonly omitted: 'value' | 'key,value,headers' | undefined;
  readonly hasCause: boolean;
}

/** Tried in this order, so that the cause never displaces a part of the record. */
export const omissions: readonly Omission[] = ([undefined, 'value', 'key,value,headers'] as const).flatMap(
  (omitted) => [
    { omitted, hasCause: true },
    { omitted, hasCause: false },
  ],
);

const causeHeader = '__dlq.errors.cause';

/** Error messages are truncated, because they may quote the whole record. */
const maxMessageLength = 1000;
const maxCauseLength = 300;
const maxLabelLength = 100;

/** An error as `Name [CODE]: message`. It has no stack, whose file names would match searches for text. */
function summarize(error: unknown, maxLength: number): string {
  const code = fieldOf(error, 'code');
  const hasCode = typeof code === 'string' || typeof code === 'number';
  const label = `${textOf(error, 'name')}${hasCode ? ` [${code}]` : ''}`.trim().slice(0, maxLabelLength);
  return [label, describe(error).slice(0, maxLength)].filter(Boolean).join(': ');
}

function errorHeaders(thrown: unknown, hasCause: boolean): Readonly<Record<string, string>> {
  const causes = causesOf(thrown).map((cause) => summarize(cause, maxCauseLength));
  const own = messageOf(thrown);
  const message = (own.endsWith('[object Object]') ? describe(thrown) : own) || (causes[0] ?? '');
  return {
    '__dlq.errors.message': message.slice(0, maxMessageLength),
    ...(hasCause && { [causeHeader]: [summarize(thrown, maxMessageLength), ...causes].join('\nCaused by: ') }),
  };
}

/** Copies a record and adds the dead-letter headers that Kafka's share groups use (KIP-1191). */
export function toDeadLetter(failed: FailedRecord, omission: Omission | undefined): OutgoingRecord {
  const { omitted, hasCause = true } = omission ?? {};
  const { group, attempts, cause } = failed;
  // The handler may have changed the headers.
  const record = failed.record.copy();
  const origin = {
    '__dlq.errors.topic': record.topic,
    '__dlq.errors.partition': String(record.partition),
    '__dlq.errors.offset': String(record.offset),
    '__dlq.errors.group': group,
    '__dlq.errors.delivery.count': String(attempts),
    ...errorHeaders(cause, hasCause),
  };
  const { key, value } = record.encoded;
  // A record that is itself a dead letter has the cause of an earlier failure.
  const own = record.listHeaders().filter(({ key }) => key !== causeHeader);
  const withOwn = (added: Readonly<Record<string, string>>): OutgoingHeaders => [
    ...own.flatMap(({ key, value }) => (Object.hasOwn(added, key) ? [] : [[key, value] as const])),
    ...Object.entries(added),
  ];
  // A replay must read what is missing from the source, and recognizes the record there by its timestamp.
  const proof = { '__dlq.errors.timestamp': String(record.timestamp) };
  if (omitted === undefined)
    return { key, value, headers: withOwn((key ?? value) === null ? { ...origin, ...proof } : origin) };
  const headers = { ...origin, ...proof, '__dlq.errors.omitted': omitted };
  if (omitted === 'value') return { key, value: null, headers: withOwn(headers) };
  // A compacted topic refuses records without a key.
  return { key: `${record.topic}-${record.partition}-${record.offset}`, value: null, headers };
}

/** The dead-letter topic, as {@link toCompressed} returns it. */
export function toTarget(link: ClusterLink, topic: string | Topic<AnyCodec, AnyCodec>): Promise<CompressedTopic> {
  void warnIfCompacted(link, topicName(topic));
  return toCompressed(link, topic);
}

/**
 * A topic without its codecs, because a failed record may not fit any. It is always compressed, because the record may
 * have fitted its own topic only that way.
 */
export async function toCompressed(
  link: ClusterLink,
  topic: string | Topic<AnyCodec, AnyCodec>,
): Promise<CompressedTopic> {
  const batchCodec = link.settings.compression === 'none' ? await loadCodec('gzip') : undefined;
  return { ...(typeof topic === 'string' ? { name: topic } : topic), key: raw, value: raw, batchCodec };
}

export function isTooLarge(thrown: unknown): boolean {
  return thrown instanceof ClientError && thrown.code === 'CLIENT_TOO_LARGE';
}

/** Sends as much of a failed record as the topic accepts. @throws ClientError */
export async function sendDeadLetter(send: SendRecord, topic: Topic, failed: FailedRecord): Promise<void> {
  for (const omission of omissions) {
    try {
      await send(topic, toDeadLetter(failed, omission));
      return;
    } catch (thrown) {
      if (!isTooLarge(thrown) || omission === omissions.at(-1)) throw thrown;
    }
  }
}
