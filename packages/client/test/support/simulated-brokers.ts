import {
  type Api,
  apiByKey,
  apis,
  apiVersionsRows,
  createFrameCutter,
  decodeRequest,
  decodeRequestHeader,
  encodeResponse,
  errorCodes,
  type RequestOf,
  type ResponseInputOf,
  zeroUuid,
} from '@streambus/kafka';
import { type Clock, type Connection, delay, type Listener, type Network, type Random } from '@streambus/runtime';
import { SimulatedPartition } from './simulated-partition.ts';

export const topicId = '11111111-2222-3333-4444-555555555555';
const host = '127.0.0.1';
const firstPort = 9092;
const served = [
  ...[apis.apiVersions, apis.metadata, apis.findCoordinator, apis.initProducerId, apis.produce],
  ...[apis.fetch, apis.listOffsets, apis.offsetForLeaderEpoch],
];

interface Broker {
  readonly id: number;
  readonly port: number;
  readonly connections: Set<Connection>;
  listener: Listener | undefined;
}

/** Serves the APIs of groups and transactions, on the first broker. */
export interface SimulatedCoordinator {
  readonly apis: readonly Api[];
  respond(api: Api, request: unknown, clientId: string): object | Promise<object>;
}

export interface SimulatedBrokersDependencies {
  readonly clock: Clock;
  readonly random: Random;
  readonly network: Network;
  readonly coordinator?: SimulatedCoordinator;
  /** How long a fetch without records waits. Default 200. */
  readonly emptyFetchMs?: number;
  /** Delays each request on its way, without delaying the next one. Default 0. */
  readonly distanceMs?: number;
  /** The bandwidth of each connection to a broker. Default: no limit. */
  readonly uploadBytesPerMs?: number;
}

/** Three brokers with one topic, which die, lose connections and answers, refuse, and are slow, until they are healed. */
export class SimulatedBrokers {
  readonly topic = 'orders';
  topicId: string = topicId;
  /** None while the topic is deleted. */
  partitions: readonly SimulatedPartition[] = [];
  readonly addresses: readonly string[];
  readonly #parts: SimulatedBrokersDependencies;
  readonly #brokers: readonly Broker[];
  #producers = 0;
  #recreations = 0;
  #isHealed = false;

  constructor(parts: SimulatedBrokersDependencies, partitions: number) {
    this.#parts = parts;
    this.#brokers = [1, 2, 3].map((id) => ({
      id,
      port: firstPort + id,
      connections: new Set<Connection>(),
      listener: undefined,
    }));
    this.addresses = this.#brokers.map(({ port }) => `${host}:${port}`);
    this.grow(partitions);
  }

  grow(count: number): void {
    const added = Array.from({ length: count }, (_, at) => new SimulatedPartition((at % 3) + 1));
    this.partitions = [...this.partitions, ...added];
  }

  deleteTopic(): void {
    this.partitions = [];
  }

  /** Creates the deleted topic again, with a new id. */
  createTopic(partitions: number): void {
    this.topicId = `${topicId.slice(0, -4)}${String(++this.#recreations).padStart(4, '0')}`;
    this.grow(partitions);
  }

  async start(): Promise<void> {
    for (const broker of this.#brokers) await this.#listen(broker);
  }

  /** Kills one broker after the other, and moves leaders, for some time. */
  async trouble(untilMs: number): Promise<void> {
    const { clock, random } = this.#parts;
    while (clock.monotonicMs() < untilMs) {
      await delay(clock, random.below(3000));
      const broker = this.#brokers[random.below(3)] as Broker;
      if (random.below(3) === 0) {
        this.#moveFrom(broker, false);
        continue;
      }
      await broker.listener?.close();
      broker.listener = undefined;
      for (const connection of broker.connections) connection.destroy();
      // Nobody leads its partitions until the others have noticed.
      await delay(clock, random.below(1500));
      this.#moveFrom(broker, true);
      await delay(clock, random.below(3000));
      await this.#listen(broker);
    }
    this.#isHealed = true;
  }

  #moveFrom({ id }: Broker, isDead: boolean): void {
    const { random } = this.#parts;
    for (const partition of this.partitions)
      if (partition.leader === id) partition.move(((id + random.below(2)) % 3) + 1, isDead && random.below(2) === 0);
  }

  async #listen(broker: Broker): Promise<void> {
    const address = { host, port: broker.port };
    broker.listener = await this.#parts.network.listen(address, (connection) => this.#accept(broker, connection));
  }

  #accept(broker: Broker, connection: Connection): void {
    const { clock, distanceMs = 0, uploadBytesPerMs = Number.POSITIVE_INFINITY } = this.#parts;
    const cutter = createFrameCutter({ copies: true });
    broker.connections.add(connection);
    let last = Promise.resolve();
    let uploadedMs = 0;
    connection.start({
      onData: (chunk) => {
        for (const frame of cutter.push(chunk)) {
          uploadedMs = Math.max(uploadedMs, clock.monotonicMs()) + frame.length / uploadBytesPerMs;
          const wayMs = distanceMs + Math.ceil(uploadedMs - clock.monotonicMs());
          const arrived = wayMs === 0 ? last : Promise.all([last, delay(clock, wayMs)]);
          last = arrived.then(() => this.#serve(broker, connection, frame));
        }
      },
      onClose: () => broker.connections.delete(connection),
    });
  }

  /** A broker answers one request of a connection after the other. */
  async #serve(broker: Broker, connection: Connection, frame: Uint8Array): Promise<void> {
    const { clock, random } = this.#parts;
    const { apiKey, apiVersion, correlationId, clientId, bodyStart } = decodeRequestHeader(frame);
    const api = apiByKey(apiKey) as Api;
    const chance = this.#isHealed ? 100 : random.below(100);
    if (chance < 2) connection.destroy();
    if (!broker.connections.has(connection) || chance < 2) return;
    const response = await this.#respond(broker, api, decodeRequest(api, apiVersion, frame, bodyStart), clientId ?? '');
    await delay(clock, random.below(chance < 5 ? 2000 : 10));
    if (chance === 10) connection.destroy();
    else if (broker.connections.has(connection))
      connection.write(
        encodeResponse(api, apiVersion, correlationId, { throttleTimeMs: 0, ...response } as ResponseInputOf<Api>),
      );
  }

  async #respond({ id }: Broker, api: Api, request: unknown, clientId: string): Promise<object> {
    const { coordinator } = this.#parts;
    if (api === apis.apiVersions) {
      const apiKeys = apiVersionsRows([...served, ...(coordinator?.apis ?? [])]);
      const finalizedFeatures = [{ name: 'group.version', minVersionLevel: 1, maxVersionLevel: 1 }];
      return { errorCode: 0, apiKeys, finalizedFeaturesEpoch: 1, finalizedFeatures };
    }
    if (api === apis.findCoordinator) {
      const found = { nodeId: 1, host, port: firstPort + 1, errorCode: 0, errorMessage: null };
      const { coordinatorKeys } = request as RequestOf<typeof apis.findCoordinator>;
      return { coordinators: coordinatorKeys.map((key) => ({ key, ...found })) };
    }
    if (coordinator?.apis.includes(api)) return await coordinator.respond(api, request, clientId);
    if (api === apis.metadata) return this.#metadata(request as RequestOf<typeof apis.metadata>);
    if (api === apis.initProducerId) return { errorCode: 0, producerId: 1000 + this.#producers++, producerEpoch: 0 };
    if (api === apis.produce) return await this.#produce(id, request as RequestOf<typeof apis.produce>);
    if (api === apis.fetch) return await this.#fetch(id, request as RequestOf<typeof apis.fetch>);
    if (api === apis.listOffsets) return this.#listOffsets(id, request as RequestOf<typeof apis.listOffsets>);
    return this.#findEpochs(id, request as RequestOf<typeof apis.offsetForLeaderEpoch>);
  }

  #metadata({ topics }: RequestOf<typeof apis.metadata>): object {
    const alive = this.#brokers.filter(({ listener }) => listener !== undefined);
    const ids = [1, 2, 3];
    const cluster = {
      clusterId: 'simulated',
      controllerId: alive[0]?.id ?? -1,
      errorCode: 0,
      brokers: alive.map(({ id, port }) => ({ nodeId: id, host, port })),
    };
    if (this.partitions.length === 0) {
      const missing = {
        errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
        name: this.topic,
        topicId: zeroUuid,
        partitions: [],
      };
      return { ...cluster, topics: topics?.length ? [missing] : [] };
    }
    return {
      ...cluster,
      topics: [
        {
          errorCode: 0,
          name: this.topic,
          topicId: this.topicId,
          partitions: this.partitions.map(({ leader, epoch }, partitionIndex) => ({
            errorCode: 0,
            partitionIndex,
            leaderEpoch: epoch,
            replicaNodes: ids,
            isrNodes: ids,
            leaderId: alive.some(({ id }) => id === leader) ? leader : -1,
            offlineReplicas: [],
          })),
        },
      ],
    };
  }

  /** @returns the partition, or why this broker does not serve it */
  #find(broker: number, index: number, epoch = -1): SimulatedPartition | number {
    const partition = this.partitions[index];
    if (partition === undefined) return errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    if (partition.leader !== broker) return errorCodes.NOT_LEADER_OR_FOLLOWER;
    if (epoch > partition.epoch) return errorCodes.UNKNOWN_LEADER_EPOCH;
    return epoch >= 0 && epoch < partition.epoch ? errorCodes.FENCED_LEADER_EPOCH : partition;
  }

  async #produce(id: number, { topicData }: RequestOf<typeof apis.produce>): Promise<object> {
    const responses = await Promise.all(
      topicData.map(async ({ name, topicId, partitionData }) => ({
        name,
        topicId,
        partitionResponses: await Promise.all(
          partitionData.map(async ({ index, records }) => ({
            index,
            ...(await this.#append(id, index, records ?? new Uint8Array())),
          })),
        ),
      })),
    );
    return { responses };
  }

  async #append(id: number, index: number, records: Uint8Array): Promise<{ errorCode: number; baseOffset: number }> {
    const { clock, random } = this.#parts;
    const refuse = (errorCode: number): { errorCode: number; baseOffset: number } => ({ errorCode, baseOffset: -1 });
    const partition = this.#find(id, index);
    if (typeof partition === 'number') return refuse(partition);
    const chance = this.#isHealed ? 100 : random.below(100);
    if (chance < 3) return refuse(errorCodes.NOT_ENOUGH_REPLICAS);
    const { epoch } = partition;
    const appended = partition.append(records);
    if ('errorCode' in appended) return refuse(appended.errorCode);
    // The followers copy it.
    await delay(clock, random.below(20));
    if (partition.epoch !== epoch) return refuse(errorCodes.NOT_LEADER_OR_FOLLOWER);
    if (chance < 6) return refuse(errorCodes.REQUEST_TIMED_OUT);
    partition.safeEnd = Math.max(partition.safeEnd, appended.end);
    return { errorCode: 0, baseOffset: appended.offset };
  }

  async #fetch(id: number, { topics }: RequestOf<typeof apis.fetch>): Promise<object> {
    const responses = topics.map(({ topic, topicId, partitions }) => ({
      topic,
      topicId,
      partitions: partitions.map(({ partition: partitionIndex, currentLeaderEpoch, fetchOffset }) => {
        const isKnown = topicId === this.topicId && this.partitions.length > 0;
        const found = isKnown ? this.#find(id, partitionIndex, currentLeaderEpoch) : errorCodes.UNKNOWN_TOPIC_ID;
        const nothing = { partitionIndex, highWatermark: -1, abortedTransactions: null, records: null };
        if (typeof found === 'number') return { ...nothing, errorCode: found };
        const { safeEnd } = found;
        if (fetchOffset > found.end) return { ...nothing, errorCode: errorCodes.OFFSET_OUT_OF_RANGE };
        const records = found.read(fetchOffset);
        const abortedTransactions = found.abortedFrom(fetchOffset);
        return {
          partitionIndex,
          errorCode: 0,
          highWatermark: safeEnd,
          lastStableOffset: safeEnd,
          abortedTransactions,
          records,
        };
      }),
    }));
    const hasChanges = responses.some(({ partitions }) =>
      partitions.some(({ errorCode, records }) => errorCode !== 0 || (records?.length ?? 0) > 0),
    );
    if (!hasChanges) await delay(this.#parts.clock, this.#parts.emptyFetchMs ?? 200);
    return { errorCode: 0, sessionId: 0, responses };
  }

  #listOffsets(id: number, { topics }: RequestOf<typeof apis.listOffsets>): object {
    return {
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, currentLeaderEpoch, timestamp }) => {
          const found = this.#find(id, partitionIndex, currentLeaderEpoch);
          if (typeof found === 'number') return { partitionIndex, errorCode: found };
          const offset = timestamp === -2 ? 0 : found.safeEnd;
          return { partitionIndex, errorCode: 0, offset, timestamp: -1, leaderEpoch: -1 };
        }),
      })),
    };
  }

  #findEpochs(id: number, { topics }: RequestOf<typeof apis.offsetForLeaderEpoch>): object {
    return {
      topics: topics.map(({ topic, partitions }) => ({
        topic,
        partitions: partitions.map(({ partition, currentLeaderEpoch, leaderEpoch }) => {
          const found = this.#find(id, partition, currentLeaderEpoch);
          if (typeof found === 'number') return { partition, errorCode: found, leaderEpoch: -1, endOffset: -1 };
          return { partition, errorCode: 0, ...found.endOf(leaderEpoch) };
        }),
      })),
    };
  }
}
