import { errorCode } from '@streambus/kafka';
import type { RequestContext } from '@streambus/server';
import type { BrokerServices } from '../services/services.ts';
import { type BrokerEndpoint, brokerEndpoint } from './broker-endpoint.ts';

type Services = Pick<BrokerServices, 'config' | 'store' | 'elections'>;

interface LeaderIdAndEpoch {
  readonly leaderId?: number | undefined;
  readonly leaderEpoch?: number | undefined;
}

/** The fields of a partition's response that name its leader. */
interface PartitionResponse {
  readonly errorCode: number;
  readonly currentLeader?: LeaderIdAndEpoch | undefined;
}

/** Errors after which a client looks up the leader. */
const leaderErrors: readonly number[] = [errorCode('NOT_LEADER_OR_FOLLOWER'), errorCode('FENCED_LEADER_EPOCH')];

/**
 * Adds the current leader to responses for partitions that this broker does not lead, so that clients need no metadata request first (KIP-951). Create one
 * for each response: the protocol lists the address of each named leader once.
 */
export class LeaderHints {
  readonly #services: Services;
  readonly #context: RequestContext;
  /** Nearly all responses name no leader. */
  #named: Map<number, BrokerEndpoint> | undefined;

  constructor(services: Services, context: RequestContext) {
    this.#services = services;
    this.#context = context;
  }

  /** Endpoints of all named leaders. */
  get nodeEndpoints(): BrokerEndpoint[] {
    return this.#named === undefined ? [] : [...this.#named.values()];
  }

  /** Adds the leader to a partition's response, if its error is one of {@link leaderErrors} and an active leader is known. */
  add<Result extends PartitionResponse>(topic: string | undefined, index: number, response: Result): Result {
    if (!leaderErrors.includes(response.errorCode) || topic === undefined) return response;
    const { store, elections } = this.#services;
    const { topics, brokers } = store.state;
    const partition = topics.get(topic)?.partitions[index];
    const broker = partition?.leader === undefined ? undefined : brokers.get(partition.leader);
    // A client that connects to a lost broker fails, and waits before it tries again.
    if (partition === undefined || broker === undefined || elections.isLost(broker.brokerId)) return response;
    const { brokerId: leaderId } = broker;
    this.#named ??= new Map();
    const endpoint = this.#named.get(leaderId) ?? brokerEndpoint(this.#services, this.#context, broker);
    if (endpoint === undefined) return response;
    this.#named.set(leaderId, endpoint);
    return { ...response, currentLeader: { leaderId, leaderEpoch: partition.leaderEpoch } };
  }
}
