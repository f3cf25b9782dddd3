import type { PingOptions } from '../cluster/ping.ts';
import type { OutgoingRecord, SentRecord } from '../records/outgoing-record.ts';
import type { AnyCodec } from '../records/topics/codec.ts';
import type { raw } from '../records/topics/codecs.ts';
import type { RawValue, RecordFor, Topic } from '../records/topics/topic.ts';

export interface SendOptions {
  /**
   * Rejects the call with `CLIENT_ABORTED` at once. `send` withdraws a record that has not left the client; otherwise
   * `outcome` of the error is `unknown`. `sendAll` stops consuming its iterable, but still sends the records that it
   * has consumed.
   */
  readonly signal?: AbortSignal | undefined;
}

/** The calls of a client that send records or test the connection. */
export interface Sending {
  /**
   * Sends a record. Records that are sent at about the same time are batched. Records of one partition keep their
   * order. A topic that is given by name takes strings and bytes.
   *
   * Resolves when all in-sync replicas have the record. If it rejects, `outcome` of the error is `rejected` for a
   * record that was certainly not written, and `unknown` for one that may have been.
   *
   * The record and its bytes can be reused at once, but an asynchronous codec may read its value later.
   *
   * @throws ClientError
   */
  send(topic: string, record: OutgoingRecord, options?: SendOptions): Promise<SentRecord>;
  /** Also takes a topic with codecs. TypeScript explains a wrong call by the last signature, so this one accepts both. */
  send<Key extends AnyCodec = typeof raw, Value extends AnyCodec = RawValue>(
    topic: string | Topic<Key, Value>,
    record: RecordFor<Key, Value>,
    options?: SendOptions,
  ): Promise<SentRecord>;
  /**
   * Sends many records, such as the lines of a file, as fast as the cluster accepts them. At most half of
   * `maxBufferedBytes` is read ahead. The records are not copied, so do not change them until the call has settled.
   *
   * @returns the number of records, once all in-sync replicas have them
   * @throws ClientError the first error, after which no more records are read from `records`. Earlier records and some
   * later ones may have been written
   * @throws what `records` has thrown, once all earlier records are written
   */
  sendAll<Key extends AnyCodec = typeof raw, Value extends AnyCodec = RawValue>(
    topic: string | Topic<Key, Value>,
    records: Iterable<RecordFor<Key, Value>> | AsyncIterable<RecordFor<Key, Value>>,
    options?: SendOptions,
  ): Promise<number>;
  /**
   * Resolves when a broker has responded to a request, which also verifies TLS and authentication. It needs no
   * permission. Use it to fail early at startup, and in health checks.
   *
   * @throws ClientError that says why no broker responds
   */
  ping(options?: PingOptions): Promise<void>;
}
