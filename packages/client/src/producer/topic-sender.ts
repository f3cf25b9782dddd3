import type { OutgoingRecord, SentRecord } from '../records/outgoing-record.ts';
import type { AnyCodec } from '../topics/codec.ts';
import { encodeRecord } from '../topics/encode-record.ts';
import type { RecordFor, Topic } from '../topics/topic.ts';
import type { Producer } from './producer.ts';

/** Sends records of topics with codecs in call order, even if some codecs are asynchronous. */
export class TopicSender {
  readonly #producer: Pick<Producer, 'send'>;
  /** Settles when the last record of a topic was encoded. */
  readonly #last = new Map<string, Promise<unknown>>();

  constructor(producer: Pick<Producer, 'send'>) {
    this.#producer = producer;
  }

  send<Key extends AnyCodec, Value extends AnyCodec>(
    topic: string | Topic<Key, Value>,
    record: OutgoingRecord | RecordFor<Key, Value>,
  ): Promise<SentRecord> {
    if (typeof topic === 'string') return this.#producer.send(topic, record as OutgoingRecord);
    return this.#encode(topic, record as RecordFor<Key, Value>);
  }

  async #encode<Key extends AnyCodec, Value extends AnyCodec>(
    topic: Topic<Key, Value>,
    record: RecordFor<Key, Value>,
  ): Promise<SentRecord> {
    const { name, choosePartition } = topic;
    const encoded = encodeRecord(topic, record);
    const earlier = this.#last.get(name);
    if (earlier === undefined && !(encoded instanceof Promise))
      return this.#producer.send(name, encoded, choosePartition);
    // A failure of an earlier record does not concern this one.
    const turn = Promise.allSettled([encoded, earlier]);
    this.#last.set(name, turn);
    await turn;
    if (this.#last.get(name) === turn) this.#last.delete(name);
    return this.#producer.send(name, await encoded, choosePartition);
  }
}
