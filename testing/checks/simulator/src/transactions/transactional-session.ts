import { apis } from '@streambus/kafka';
import { errorName, type KnownPartition } from '../kafka/kafka-client.ts';
import type { Transaction, TransactionalIdentity } from '../kafka/kafka-observer.ts';
import { CoordinatorCalls } from './coordinator-calls.ts';
import { PartitionWriter } from './partition-writer.ts';
import type { SessionParts } from './session-parts.ts';
import { failureOf, TransactionFailed } from './transaction-errors.ts';

/** Offsets that a group has come to, by partition. */
export type GroupOffsets = ReadonlyMap<KnownPartition, number>;

type ProducerIdentity = Omit<TransactionalIdentity, 'transactionalId'>;

const noIdentity = { producerId: -1, producerEpoch: -1 } as const;
const initVersions = { explicit: 4, implicit: 5 } as const;
const endVersions = { explicit: 4, implicit: 5 } as const;
const offsetCommitVersions = { explicit: 3, implicit: 5 } as const;

/** One process that uses a transactional id, as Kafka's transaction manager does it. */
export class TransactionalSession {
  readonly #parts: SessionParts;
  readonly #coordinator: CoordinatorCalls;
  readonly #groupCoordinators = new Map<string, CoordinatorCalls>();
  readonly #writer: PartitionWriter;
  #identity: TransactionalIdentity;
  #transactions = 0;
  #transaction: Transaction | undefined;
  /** What the coordinator may have in the open transaction. */
  readonly #added = new Set<string>();
  #offsets: { readonly group: string; readonly partition: string; readonly offset: number }[] = [];

  constructor(parts: SessionParts) {
    this.#parts = parts;
    const { transactionalId } = parts;
    this.#identity = { transactionalId, ...noIdentity };
    this.#coordinator = new CoordinatorCalls(parts.client, { key: transactionalId, keyType: 1 });
    this.#writer = new PartitionWriter(parts);
  }

  /** Gets a producer id and epoch, which ends the transactions of earlier processes. @throws ProducerEnded */
  async initialize(): Promise<void> {
    const { client, transactionalId, generation, timeoutMs: transactionTimeoutMs, observer, note } = this.#parts;
    const { producerId, producerEpoch } = this.#identity;
    const request = { transactionalId, transactionTimeoutMs, producerId, producerEpoch };
    const response = await this.#coordinator.ask(async (broker) => {
      const response = await client.call(broker, apis.initProducerId, initVersions[generation], request);
      return { error: errorName(response.errorCode), given: identityIn(response) };
    });
    note(() => `initializes ${transactionalId}: ${response.error}, ${JSON.stringify(response.given)}`);
    this.#continueAs({ transactionalId, ...response.given });
    observer.onInitialized(this.#identity);
  }

  begin(): void {
    this.#transaction = { name: `${this.#parts.name}.${++this.#transactions}`, identity: this.#identity };
    this.#added.clear();
    this.#offsets = [];
    this.#parts.observer.onTransaction('begun', this.#transaction);
  }

  /** Writes records to several partitions at a time. @throws TransactionFailed, ProducerEnded */
  async send(texts: ReadonlyMap<KnownPartition, readonly string[]>): Promise<void> {
    const transaction = this.#transaction;
    if (transaction === undefined) throw new TransactionFailed('no transaction is open');
    const targets = [...texts.keys()];
    if (this.#parts.generation === 'explicit') await this.#addPartitions(targets);
    for (const target of targets) this.#added.add(labelOf(target));
    const sent = [...texts].map(([target, values]) => this.#writer.write(target, transaction, values));
    const [failure] = (await Promise.allSettled(sent)).flatMap((one) =>
      one.status === 'rejected' ? [one.reason] : [],
    );
    if (failure !== undefined) throw failure;
  }

  /** Commits offsets of a group with the transaction. @throws TransactionFailed, ProducerEnded */
  async sendOffsets(group: string, offsets: GroupOffsets): Promise<void> {
    const { client, generation, note } = this.#parts;
    if (generation === 'explicit') await this.#addGroup(group);
    this.#added.add(group);
    const request = {
      ...this.#identity,
      groupId: group,
      memberId: '',
      topics: [...offsets].map(([{ topic: name, partition: partitionIndex }, committedOffset]) => {
        return { name, partitions: [{ partitionIndex, committedOffset, committedMetadata: null }] };
      }),
    };
    const coordinator = this.#groupCoordinators.get(group) ?? new CoordinatorCalls(client, { key: group, keyType: 0 });
    this.#groupCoordinators.set(group, coordinator);
    const { error } = await coordinator.ask(async (broker) => {
      const { topics } = await client.call(broker, apis.txnOffsetCommit, offsetCommitVersions[generation], request);
      const codes = topics.flatMap(({ partitions }) => partitions.map(({ errorCode }) => errorCode));
      return { error: errorName(codes.find((code) => code !== 0) ?? 0) };
    });
    note(() => `${this.#transaction?.name} commits offsets of ${group}: ${error}`);
    for (const [target, offset] of offsets) this.#offsets.push({ group, partition: labelOf(target), offset });
  }

  /** Commits the transaction. @throws ProducerEnded */
  async commit(): Promise<void> {
    const { observer } = this.#parts;
    const transaction = this.#transaction;
    if (transaction === undefined) return;
    observer.onTransaction('commit asked', transaction);
    for (const offset of this.#offsets) observer.onCommit('asked', offset);
    await this.#end(transaction, true);
    observer.onTransaction('committed', transaction);
    for (const offset of this.#offsets) observer.onCommit('stored', offset);
    this.#transaction = undefined;
  }

  /** Aborts the transaction, if one is open. @throws ProducerEnded */
  async abort(): Promise<void> {
    const transaction = this.#transaction;
    if (transaction === undefined) return;
    this.#transaction = undefined;
    this.#parts.observer.onTransaction('aborted', transaction);
    await this.#end(transaction, false);
    // A batch without a response may still be on its way. In a later epoch it cannot become part of the next transaction.
    if (this.#parts.generation === 'explicit' && this.#writer.isUncertain) await this.initialize();
  }

  async #end({ name }: Transaction, committed: boolean): Promise<void> {
    const { client, generation, observer, note } = this.#parts;
    if (this.#added.size === 0) return;
    const request = { ...this.#identity, committed };
    let attempts = 0;
    const ask = async (broker: number) => {
      attempts++;
      const response = await client.call(broker, apis.endTxn, endVersions[generation], request);
      return { error: errorName(response.errorCode), given: identityIn(response) };
    };
    try {
      const { given } = await this.#coordinator.ask(ask, 'end');
      note(() => `${name} is ${committed ? 'committed' : 'aborted'}: ${JSON.stringify(given)}`);
      if (generation === 'implicit') this.#continueAs({ ...this.#identity, ...given });
    } catch (thrown) {
      note(() => `${name} cannot be ${committed ? 'committed' : 'aborted'} at attempt ${attempts}: ${thrown}`);
      // Only the first request is certain to have found the transaction as it was.
      if (committed && attempts === 1 && this.#transaction) observer.onTransaction('aborted', this.#transaction);
      throw thrown;
    }
  }

  async #addPartitions(targets: readonly KnownPartition[]): Promise<void> {
    const { client, note } = this.#parts;
    const missing = targets.filter((target) => !this.#added.has(labelOf(target)));
    if (missing.length === 0) return;
    const { transactionalId, producerId, producerEpoch } = this.#identity;
    const request = {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: missing.map(({ topic: name, partition }) => ({ name, partitions: [partition] })),
    };
    // Without a response they may have been added.
    for (const target of missing) this.#added.add(labelOf(target));
    const { error } = await this.#coordinator.ask(async (broker) => {
      const response = await client.call(broker, apis.addPartitionsToTxn, 3, request);
      const results = response.resultsByTopicV3AndBelow.flatMap(({ resultsByPartition }) => resultsByPartition);
      const failed = results.filter(({ partitionErrorCode }) => partitionErrorCode !== 0);
      const codes = failed.map(({ partitionErrorCode }) => errorName(partitionErrorCode));
      return { error: codes.find((code) => failureOf(code, 'other') !== undefined) ?? codes[0] ?? 'NONE' };
    });
    note(() => `${this.#transaction?.name} adds ${missing.map(labelOf)}: ${error}`);
  }

  async #addGroup(groupId: string): Promise<void> {
    const { client } = this.#parts;
    if (this.#added.has(groupId)) return;
    this.#added.add(groupId);
    await this.#coordinator.ask(async (broker) => {
      const { errorCode } = await client.call(broker, apis.addOffsetsToTxn, 3, { ...this.#identity, groupId });
      return { error: errorName(errorCode) };
    });
  }

  /** Sequences begin at 0 in each epoch. */
  #continueAs(identity: TransactionalIdentity): void {
    const { producerId, producerEpoch } = this.#identity;
    if (identity.producerId === producerId && identity.producerEpoch === producerEpoch) return;
    this.#identity = identity;
    this.#writer.beginEpoch();
  }
}

function labelOf({ topic, partition }: KnownPartition): string {
  return `${topic}-${partition}`;
}

function identityIn({ producerId, producerEpoch }: ProducerIdentity): ProducerIdentity {
  return { producerId, producerEpoch };
}
