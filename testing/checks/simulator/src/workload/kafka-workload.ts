import type { SeededRandom } from '@streambus/runtime/testing';
import { ConsumerMember } from '../groups/consumer-member.ts';
import { ShareMember } from '../groups/share-member.ts';
import { ClientProcesses, type ReachableCluster } from '../kafka/client-processes.ts';
import { GroupMember } from '../kafka/group-member.ts';
import type { KafkaClient, KnownPartition } from '../kafka/kafka-client.ts';
import type { KafkaObserver } from '../kafka/kafka-observer.ts';
import { Producer, type ProducerParts } from '../kafka/producer.ts';
import { Reader, type ReaderParts } from '../kafka/reader.ts';
import { TopicAdmin } from '../kafka/topic-admin.ts';
import { vacateBroker } from '../kafka/vacate-broker.ts';
import type { Machine } from '../network/socket.ts';
import { Application } from '../programs/application.ts';
import { Baker } from '../programs/baker.ts';
import { Customer } from '../programs/customer.ts';
import { Mailer } from '../programs/mailer.ts';
import { Shipper } from '../programs/shipper.ts';
import type { BrokerTraits, DelayTraits, GroupTraits, TransactionTraits } from '../setup/broker-traits.ts';
import type { Trace } from '../setup/trace.ts';
import { Auditor } from '../transactions/auditor.ts';
import { type ServiceParts, TransactionalService } from '../transactions/service.ts';
import { generations } from '../transactions/session-parts.ts';
import { TransactionalProducer } from '../transactions/transactional-producer.ts';
import { Transformer } from '../transactions/transformer.ts';
import type { SimulatedProcess } from '../world/simulated-process.ts';
import type { World } from '../world/world.ts';

/** A follower that its leader has refused asks again within a second. */
const retriedWithinMs = 1500;

/** What the clients of brokers need. */
export interface KafkaWorkloadParts {
  readonly world: World;
  readonly cluster: ReachableCluster;
  readonly random: SeededRandom;
  readonly traits: BrokerTraits;
  readonly observer: KafkaObserver;
  readonly trace: Trace;
}

/** Kafka clients, each in a process and on a machine of its own. */
export class KafkaWorkload {
  readonly #processes: ClientProcesses;
  readonly #parts: KafkaWorkloadParts;
  readonly #auditor: { readonly client: KafkaClient; readonly name: string };
  #operator: KafkaClient | undefined;
  readonly #abandoned = new Set<string>();
  readonly #topics: TopicAdmin;
  readonly #topicsProcess: SimulatedProcess;
  #stopped = false;
  #calm = false;

  constructor(parts: KafkaWorkloadParts) {
    this.#parts = parts;
    this.#processes = new ClientProcesses({ ...parts, traits: parts.traits.clients });
    this.#auditor = { client: this.#processes.create('auditor'), name: 'auditor' };
    const client = this.#processes.create('admin');
    this.#topicsProcess = client.parts.process;
    this.#topics = new TopicAdmin(client, this.isStopped);
  }

  get machines(): readonly Machine[] {
    return this.#processes.machines;
  }

  /** Names of the clients that wait for something. */
  get waiting(): readonly string[] {
    return this.#processes.waiting;
  }

  /** What went wrong in a client itself. */
  get failure(): Error | undefined {
    return this.#processes.failure;
  }

  readonly #isAbandoned = (partition: string): boolean => this.#abandoned.has(partition);

  readonly isStopped = (): boolean => this.#stopped;

  start(): void {
    const { traits } = this.#parts;
    for (const topic of traits.topics) this.createTopic(topic);
    const { producers, plainProducers, applications, customers, bakers, readers, groupMembers } = traits.clients;
    if (traits.transactions !== undefined) this.#startTransactions(traits.transactions);
    if (traits.groups !== undefined) this.#startGroups(traits.groups);
    if (traits.delays !== undefined) this.#startDelays(traits.delays);
    for (let at = 0; at < producers; at++) this.#startProducer(`p${at}`, true, 'all');
    for (let at = 0; at < plainProducers; at++) this.#startProducer(`q${at}`, false, at === 0 ? 'all' : 'leader');
    for (let at = 0; at < applications; at++) this.#startApplication(`a${at}`, at === 0);
    const isAbandoned = this.#isAbandoned;
    for (let at = 0; at < customers; at++)
      this.#startReader(`b${at}`, (parts) => new Customer({ ...parts, isAbandoned }));
    for (let at = 0; at < bakers; at++) this.#startReader(`d${at}`, (parts) => new Baker({ ...parts, isAbandoned }));
    for (let at = 0; at < readers; at++) this.#startReader(`r${at}`, (parts) => new Reader(parts));
    for (let at = 0; at < groupMembers; at++) this.#startReader(`g${at}`, (parts) => new GroupMember(parts));
  }

  /** Members of groups stay from now on. */
  calm(): void {
    this.#calm = true;
  }

  /** No more operations begin. */
  stop(): void {
    const { traits, observer } = this.#parts;
    if (traits.groups !== undefined) observer.onSettled('consumers', this.#topics.partitions, this.#nowMs());
    this.#stopped = true;
  }

  createTopic(topic: BrokerTraits['topics'][number]): void {
    this.#processes.run(this.#topicsProcess, () => this.#topics.create(topic));
  }

  /** Lets an operator change topics. */
  change(how: (topics: TopicAdmin) => Promise<void>): void {
    this.#processes.run(this.#topicsProcess, () => how(this.#topics));
  }

  /** Says that a broker's data directory is lost for good, again and again until that is taken. */
  vacate(broker: number, done: () => void): void {
    this.#operator ??= this.#processes.create('operator');
    const client = this.#operator;
    this.#processes.run(client.parts.process, async () => {
      await vacateBroker(client, broker);
      done();
    });
  }

  /** Has any replica of a partition elected, whether or not it has everything. */
  electUnclean(label: string): void {
    this.#abandoned.add(label);
    this.change((topics) => topics.electUnclean(label));
  }

  /**
   * One more producer sends a record to each partition, once, as soon as it knows of the leaders.
   *
   * @returns for each that was not acknowledged, why
   */
  async demandService(): Promise<readonly string[]> {
    const { client, name } = this.#auditor;
    const parts = { ...this.#auditor, isIdempotent: false, acks: 'all' as const, observer: this.#parts.observer };
    const producer = new Producer({
      ...parts,
      isAbandoned: this.#isAbandoned,
      isStopped: this.isStopped,
      note: this.#noteOf(name),
    });
    await client.refresh();
    if (client.partitions.length === 0) return ['no broker tells of any topic'];
    const { clock } = client.parts.process;
    const endsMs = clock.monotonicMs() + retriedWithinMs;
    /** Leaderships may be given back at any time, and followers that were refused leave the in-sync replicas until they ask again. */
    const send = async (partition: KnownPartition): Promise<string | undefined> => {
      for (let known = partition; ; known = client.partition(partition.topic, partition.partition) ?? known) {
        const refusal = await producer.sendOnce(known, retriedWithinMs);
        if (refusal === undefined || clock.monotonicMs() >= endsMs) return refusal;
        await client.refresh();
      }
    };
    const refusals = await Promise.all(client.partitions.map(send));
    return refusals.filter((refusal) => refusal !== undefined);
  }

  /** Reads everything that was committed in transactions. Resolves when that is done. */
  async auditTransactions(): Promise<void> {
    const { traits, observer } = this.#parts;
    const { client, name } = this.#auditor;
    const { transformers = 0, shippers = 0 } = traits.transactions ?? {};
    const groups = [
      ...Array.from({ length: transformers }, (_, at) => transformerName(at)),
      ...Array.from({ length: shippers }, (_, at) => shipperName(at)),
    ];
    await client.refresh();
    await new Auditor({ client, name, observer, note: this.#noteOf(name), groups }).run();
  }

  readonly #nowMs = (): number => this.#parts.world.nowUs / 1000;

  #startGroups(traits: GroupTraits): void {
    const common = { traits, nowMs: this.#nowMs, isCalm: () => this.#calm };
    for (let at = 0; at < traits.consumers; at++) {
      const instanceId = at < traits.staticConsumers ? `static-${at}` : null;
      this.#startReader(`k${at}`, (parts) => new ConsumerMember({ ...parts, ...common, instanceId }));
    }
    for (let at = 0; at < traits.workers; at++) {
      this.#startReader(`w${at}`, (parts) => new ShareMember({ ...parts, ...common, instanceId: null }));
    }
    const isAbandoned = this.#isAbandoned;
    for (let at = 0; at < traits.mailers; at++)
      this.#startReader(`m${at}`, (parts) => new Mailer({ ...parts, ...common, isAbandoned }));
  }

  #startTransactions({ committedReaders, producers, transformers, shippers, ...traits }: TransactionTraits): void {
    const { isStopped } = this;
    const parts = { ...this.#parts, ...traits, processes: this.#processes, isStopped };
    const start = (name: string, at: number, create: ServiceParts['create']): void => {
      const generation = generations[(at + traits.firstGeneration) % generations.length] ?? 'implicit';
      new TransactionalService({ ...parts, random: this.#parts.random.fork(), name, generation, create }).start();
    };
    for (let at = 0; at < producers; at++) start(`t${at}`, at, (service) => new TransactionalProducer(service));
    for (let at = 0; at < transformers; at++) start(transformerName(at), at, (service) => new Transformer(service));
    for (let at = 0; at < shippers; at++) start(shipperName(at), at, (service) => new Shipper(service));
    for (let at = 0; at < committedReaders; at++) {
      this.#startReader(`c${at}`, (reader) => new Reader({ ...reader, isolation: 'committed' }));
    }
  }

  #startDelays({ producers, maxDelayMs }: DelayTraits): void {
    const { observer } = this.#parts;
    const ofDelayed: ProducerParts['observer'] = {
      onProduce: (batch) => observer.onPostponed(batch),
      onAcknowledged: (batch) => observer.onKept(batch),
    };
    for (let at = 0; at < producers; at++)
      this.#startProducer(`l${at}`, true, 'all', { observer: ofDelayed, maxDelayMs });
    this.change((topics) => topics.compactDelays());
  }

  #startProducer(
    name: string,
    isIdempotent: boolean,
    acks: 'all' | 'leader',
    others: Pick<ProducerParts, 'observer' | 'maxDelayMs'> = this.#parts,
  ): void {
    const client = this.#processes.create(name);
    const { observer, maxDelayMs } = others;
    const { isStopped } = this;
    const isAbandoned = this.#isAbandoned;
    const parts = { client, name, isIdempotent, acks, observer, isAbandoned, isStopped, note: this.#noteOf(name) };
    const producer = new Producer(maxDelayMs === undefined ? parts : { ...parts, maxDelayMs });
    this.#processes.run(client.parts.process, () => producer.run());
  }

  #startApplication(name: string, retriesForever: boolean): void {
    const client = this.#processes.create(name);
    const { observer, traits } = this.#parts;
    const { isStopped } = this;
    const timeoutMs = retriesForever ? Number.POSITIVE_INFINITY : 2 * traits.clients.requestTimeoutMs;
    const parts = {
      client,
      name,
      timeoutMs,
      observer,
      isAbandoned: this.#isAbandoned,
      isStopped,
      note: this.#noteOf(name),
    };
    this.#processes.run(client.parts.process, () => new Application(parts).run());
  }

  #startReader(name: string, create: (parts: ReaderParts) => { run(): Promise<void> }): void {
    const client = this.#processes.create(name);
    const { observer } = this.#parts;
    const parts = { client, name, observer, isStopped: this.isStopped, note: this.#noteOf(name) };
    this.#processes.run(client.parts.process, () => create(parts).run());
  }

  #noteOf(name: string): (text: () => string) => void {
    return (text) => this.#parts.trace.line(name, text);
  }
}

/** Of a transactional id, and of the group whose offsets are committed with it. */
function transformerName(at: number): string {
  return `u${at}`;
}

/** The same for programs that use `@streambus/client`. */
function shipperName(at: number): string {
  return `s${at}`;
}
