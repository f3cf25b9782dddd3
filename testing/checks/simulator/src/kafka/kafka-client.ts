import { type Api, apis, errorByCode, type RequestInputOf, type ResponseOf } from '@streambus/kafka';
import { delay, type Network, type SocketAddress, StreamBusError } from '@streambus/runtime';
import type { KafkaClientTraits } from '../setup/broker-traits.ts';
import type { SimulatedProcess } from '../world/simulated-process.ts';
import { KafkaConnection, NoResponse } from './kafka-connection.ts';

/** What a client knows of a partition. */
export interface KnownPartition {
  readonly topic: string;
  readonly partition: number;
  /** Undefined while it has none. */
  readonly leader: number | undefined;
  readonly leaderEpoch: number;
  readonly isr: readonly number[];
}

/** What a client is made with. */
export interface KafkaClientParts {
  readonly process: SimulatedProcess;
  readonly network: Network;
  /** By id. */
  readonly brokers: ReadonlyMap<number, SocketAddress>;
  readonly traits: KafkaClientTraits;
}

const metadataVersion = 9;
const maxBackoffMs = 300;

/** What every Kafka client does: it learns of the cluster from any broker, keeps a connection with each, and believes the newest leader epoch. */
export class KafkaClient {
  readonly parts: KafkaClientParts;
  readonly #connections = new Map<number, Promise<KafkaConnection>>();
  readonly #partitions = new Map<string, KnownPartition>();

  constructor(parts: KafkaClientParts) {
    this.parts = parts;
  }

  /** What is known, in the order in which it was told. */
  get partitions(): readonly KnownPartition[] {
    return [...this.#partitions.values()];
  }

  partition(topic: string, partition: number): KnownPartition | undefined {
    return this.#partitions.get(`${topic}-${partition}`);
  }

  /** Asks one broker. @throws NoResponse */
  async call<A extends Api>(
    broker: number,
    api: A,
    version: number,
    request: RequestInputOf<A>,
    timeoutMs: number = this.parts.traits.requestTimeoutMs,
  ): Promise<ResponseOf<A>> {
    const connection = await this.#connect(broker);
    return await connection.call(api, version, request, timeoutMs);
  }

  async findCoordinator(request: RequestInputOf<typeof apis.findCoordinator>): Promise<number | undefined> {
    const response = await this.attempt(() => this.call(this.anyBroker(), apis.findCoordinator, 2, request));
    return response?.errorCode === 0 ? response.nodeId : undefined;
  }

  /** Any broker, alive or not. */
  anyBroker(): number {
    const ids = [...this.parts.brokers.keys()];
    return ids[this.parts.process.random.below(ids.length)] ?? 1;
  }

  /** Learns of all topics from any broker; harmless when that does not respond. */
  async refresh(): Promise<void> {
    const response = await this.attempt(() =>
      this.call(this.anyBroker(), apis.metadata, metadataVersion, { topics: null }),
    );
    for (const { name, isInternal, partitions } of response?.topics ?? []) {
      if (name === null || isInternal) continue;
      for (const { partitionIndex: partition, leaderId, leaderEpoch, isrNodes: isr } of partitions) {
        const known = this.partition(name, partition);
        // Somebody who has heard less does not unteach what another has told.
        if (known !== undefined && known.leaderEpoch > leaderEpoch) continue;
        const leader = leaderId < 0 ? undefined : leaderId;
        this.#partitions.set(`${name}-${partition}`, { topic: name, partition, leader, leaderEpoch, isr });
      }
    }
  }

  /** Waits as clients do after something that did not work. */
  async backOff(): Promise<void> {
    const { clock, random } = this.parts.process;
    await delay(clock, 20 + random.below(maxBackoffMs));
  }

  /** @returns undefined where there was no response */
  async attempt<T>(ask: () => Promise<T>): Promise<T | undefined> {
    try {
      return await ask();
    } catch (thrown) {
      if (thrown instanceof NoResponse) return undefined;
      throw thrown;
    }
  }

  async #connect(broker: number): Promise<KafkaConnection> {
    const known = this.#connections.get(broker);
    if (known !== undefined) {
      const connection = await known;
      if (!connection.isOver) return connection;
      if (this.#connections.get(broker) === known) this.#connections.delete(broker);
      return await this.#connect(broker);
    }
    const opening = this.#open(broker);
    this.#connections.set(broker, opening);
    try {
      return await opening;
    } catch (thrown) {
      if (this.#connections.get(broker) === opening) this.#connections.delete(broker);
      throw thrown;
    }
  }

  async #open(broker: number): Promise<KafkaConnection> {
    const { brokers, network, process, traits } = this.parts;
    const address = brokers.get(broker);
    if (address === undefined) throw new NoResponse(`there is no broker ${broker}`);
    try {
      return await KafkaConnection.open(address, { network, clock: process.clock, timeoutMs: traits.requestTimeoutMs });
    } catch (thrown) {
      if (thrown instanceof StreamBusError) throw new NoResponse(thrown.message);
      throw thrown;
    }
  }
}

/** The protocol's name of an error. */
export function errorName(code: number): string {
  return errorByCode(code)?.name ?? String(code);
}
