import { Producer as ClientProducer, type ClusterLink, TransactionalProducer } from '@streambus/client/parts';
import { codecToSend } from '../compression/codecs.ts';
import { retriesOf } from '../connection/retry-times.ts';
import type { Session } from '../connection/session.ts';
import type { RunningMembers } from '../consumer/running-members.ts';
import { KafkaJSError, KafkaJSNonRetriableError } from '../errors/errors.ts';
import type { Emitter } from '../events/emitter.ts';
import { producerEvents } from '../events/event-names.ts';
import type { Logger } from '../types/logger.ts';
import type { Producer, ProducerBatch, ProducerConfig, RecordMetadata, Transaction } from '../types/producer.ts';
import { checkBatch } from './check-batch.ts';
import { MessageSender } from './message-sender.ts';
import { OpenTransaction } from './open-transaction.ts';
import { Partitioners } from './partitioners.ts';
import { SendWindow } from './send-window.ts';

export interface ProducerParts {
  readonly session: Session;
  readonly emitter: Emitter;
  readonly logger: Logger;
  readonly members: RunningMembers;
  readonly config: ProducerConfig;
}

/** The state of a connected producer. */
interface Connected {
  readonly link: ClusterLink;
  readonly producer: ClientProducer;
  readonly compressor: Compressor;
  readonly sender: MessageSender;
}

/** Switches the compression codec for subsequent sends. */
class Compressor {
  readonly #producer: Pick<ClientProducer, 'compressWith'>;
  #type = 0;

  constructor(producer: Pick<ClientProducer, 'compressWith'>) {
    this.#producer = producer;
  }

  /** @returns undefined if the codec is unchanged; the caller then need not await, so no later send overtakes it */
  use({ compression = 0 }: ProducerBatch): Promise<void> | undefined {
    return compression === this.#type ? undefined : this.#change(compression);
  }

  async #change(type: number): Promise<void> {
    const codec = await codecToSend(type);
    this.#type = type;
    this.#producer.compressWith(codec);
  }
}

const defaultTransactionTimeoutMs = 60_000;

export function createProducer(parts: ProducerParts): Producer {
  const { emitter, logger, config } = parts;
  const { idempotent = false, retry } = config;
  if (idempotent && retriesOf(retry) < 1)
    throw new KafkaJSNonRetriableError(`retry.retries is ${retry?.retries}; an idempotent producer needs at least 1`);
  const running = new RunningProducer(parts);
  return {
    connect: () => running.connect(),
    disconnect: () => running.disconnect(),
    isIdempotent: () => idempotent,
    events: producerEvents,
    on: (name: string, listener: (event: never) => void) => emitter.on(name, listener as () => void),
    send: async ({ topic, messages, ...options }) =>
      running.send({ ...options, topicMessages: [{ topic, messages }] }, idempotent),
    sendBatch: async (batch) => running.send(batch, idempotent),
    transaction: () => running.transaction(),
    logger: () => logger,
  };
}

class RunningProducer {
  readonly #parts: ProducerParts;
  readonly #window = new SendWindow();
  readonly #partitioner;
  #connected: Connected | undefined;
  #isDisconnecting = false;
  #transactional: TransactionalProducer | undefined;
  #transaction: OpenTransaction | undefined;
  #isBeginning = false;

  constructor(parts: ProducerParts) {
    this.#parts = parts;
    const { createPartitioner = Partitioners.DefaultPartitioner } = parts.config;
    this.#partitioner = createPartitioner();
  }

  async connect(): Promise<void> {
    const { session, emitter } = this.#parts;
    await session.connect();
    const link = await session.link();
    if (this.#connected?.link !== link) {
      const producer = new ClientProducer(link);
      const sender = this.#senderFor(link, (topic, record) => producer.send(topic, record));
      this.#connected = { link, producer, sender, compressor: new Compressor(producer) };
    }
    emitter.emit(producerEvents.CONNECT);
  }

  /** Waits for the responses to all pending sends. */
  async disconnect(): Promise<void> {
    const { session, emitter } = this.#parts;
    this.#isDisconnecting = true;
    try {
      if (this.#transaction?.isActive === true) await this.#transaction.abort();
      await Promise.all([this.#connected?.producer.close(), this.#transactional?.close()]);
    } finally {
      this.#connected = undefined;
      this.#transactional = undefined;
      this.#transaction = undefined;
      session.close();
      this.#isDisconnecting = false;
    }
    emitter.emit(producerEvents.DISCONNECT);
  }

  async send(batch: ProducerBatch, isIdempotent: boolean): Promise<RecordMetadata[]> {
    checkBatch(batch, isIdempotent);
    const { sender, compressor } = this.#requireConnected();
    const change = compressor.use(batch);
    if (change !== undefined) await change;
    return sender.send(batch);
  }

  async transaction(): Promise<Transaction> {
    const { transactionalId, transactionTimeout = defaultTransactionTimeoutMs } = this.#parts.config;
    if (!transactionalId)
      throw new KafkaJSNonRetriableError('transactions need the option transactionalId of the producer');
    if (this.#transaction?.isActive === true || this.#isBeginning)
      throw new KafkaJSNonRetriableError('There is already an ongoing transaction for this producer: end it first');
    this.#isBeginning = true;
    try {
      const link = await this.#parts.session.link();
      this.#transactional ??= new TransactionalProducer(link, transactionalId, transactionTimeout);
      const open = await OpenTransaction.begin(this.#transactional);
      this.#transaction = open;
      return this.#wrapTransaction(link, open, new Compressor(this.#transactional));
    } finally {
      this.#isBeginning = false;
    }
  }

  #wrapTransaction(link: ClusterLink, open: OpenTransaction, compressor: Compressor): Transaction {
    const sender = this.#senderFor(link, (topic, record) => open.send(topic, record));
    const sendBatch = async (batch: ProducerBatch): Promise<RecordMetadata[]> => {
      checkBatch(batch, true);
      this.#requireConnected();
      const change = compressor.use(batch);
      if (change !== undefined) await change;
      return sender.send(batch);
    };
    return {
      sendBatch,
      send: async ({ topic, messages, ...options }) => sendBatch({ ...options, topicMessages: [{ topic, messages }] }),
      sendOffsets: async ({ consumerGroupId, topics }) => {
        if (!consumerGroupId || !Array.isArray(topics))
          throw new KafkaJSNonRetriableError('sendOffsets needs consumerGroupId and topics');
        const member = this.#parts.members.find(consumerGroupId, { topics });
        await open.sendOffsets(member?.identity ?? { groupId: consumerGroupId }, { topics });
        member?.noteCommitted({ topics });
      },
      commit: () => open.commit(),
      abort: () => open.abort(),
      isActive: () => open.isActive,
    };
  }

  #senderFor(link: ClusterLink, send: ConstructorParameters<typeof MessageSender>[0]['send']): MessageSender {
    const { logger, config } = this.#parts;
    const mayCreateTopics = config.allowAutoTopicCreation ?? true;
    return new MessageSender({
      link,
      logger,
      send,
      mayCreateTopics,
      partitioner: this.#partitioner,
      window: this.#window,
    });
  }

  #requireConnected(): Connected {
    if (this.#isDisconnecting) throw new KafkaJSNonRetriableError('The producer is disconnecting');
    if (this.#connected === undefined) throw new KafkaJSError('The producer is disconnected');
    return this.#connected;
  }
}
