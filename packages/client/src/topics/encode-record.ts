import { toError } from '@streambus/runtime';
import { ClientError } from '../errors/client-error.ts';
import type { Content, OutgoingRecord } from '../records/outgoing-record.ts';
import type { AnyCodec } from './codec.ts';
import type { RecordFor, Topic } from './topic.ts';

/**
 * Encodes the key and the value of a record.
 *
 * @returns a promise only if a codec is asynchronous
 * @throws ClientError `CLIENT_SCHEMA`
 */
export function encodeRecord<Key extends AnyCodec, Value extends AnyCodec>(
  topic: Topic<Key, Value>,
  record: RecordFor<Key, Value>,
): OutgoingRecord | Promise<OutgoingRecord> {
  if (typeof record !== 'object' || record === null)
    throw new ClientError('CLIENT_INVALID', `the record is ${String(record)}; it must be an object such as { value }`);
  if (record.value === undefined) throw new ClientError('CLIENT_SCHEMA', `a record for ${topic.name} has no value`);
  const key = encodePart(topic, 'key', record.key);
  const value = encodePart(topic, 'value', record.value);
  if (!(key instanceof Promise) && !(value instanceof Promise)) return { ...record, key, value };
  return Promise.all([key, value]).then(([encodedKey, encodedValue]) => ({
    ...record,
    key: encodedKey,
    value: encodedValue,
  }));
}

function encodePart(
  topic: Topic<AnyCodec, AnyCodec>,
  part: 'key' | 'value',
  value: unknown,
): Content | null | Promise<Content | null> {
  const explain = (thrown: unknown): never => {
    const message = `the ${part} of a record for ${topic.name} is not valid: ${toError(thrown).message}`;
    throw new ClientError('CLIENT_SCHEMA', message, { cause: thrown });
  };
  try {
    const encoded = topic[part].encode(value, { topic: topic.name, part });
    return encoded instanceof Promise ? encoded.catch(explain) : encoded;
  } catch (thrown) {
    return explain(thrown);
  }
}
