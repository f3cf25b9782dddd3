import { BrokerError } from '@streambus/broker-api';
import { type AdminTransport, ClientError, findCoordinator, requestAt } from '@streambus/client/admin';
import {
  type Api,
  apis,
  decodeResponse,
  decodeResponseHeader,
  encodeRequest,
  errorByCode,
  errorCodes,
  type MetadataResponse,
  type RequestInputOf,
  type ResponseOf,
  versionsOf,
} from '@streambus/kafka';
import { type Clock, delay } from '@streambus/runtime';
import type { BrokerAgent } from '../faults/broker-agent.ts';

/** The brokers of a test. */
export interface TestedBrokers {
  /** The agents of the running brokers. */
  readonly agents: readonly BrokerAgent[];
  /** Returns a broker that runs. */
  agentOf(id: number): BrokerAgent | undefined;
  /** Advances the time of all brokers, also of those that are paused or start later. */
  advanceTime(durationMs: number): Promise<void>;
  /** Whether the test has closed the brokers permanently. */
  readonly isClosed: boolean;
}

/** A topic as one broker sees it. */
export type TopicMetadata = MetadataResponse['topics'][number];

/** A new topic has a leader after a few milliseconds. */
const firstRetryAfterMs = 1;
const lastRetryAfterMs = 10;

/** Requests of a test to its brokers. They need no connection and no authentication, and no fault affects them. */
export class BrokerCalls {
  readonly clock: Clock;
  readonly #brokers: TestedBrokers;
  /** The round-robin position for requests that any broker can handle. */
  #turn = 0;

  constructor(brokers: TestedBrokers, clock: Clock) {
    this.#brokers = brokers;
    this.clock = clock;
  }

  /** For admin operations. The brokers run this build, so they support the newest version of every API. */
  readonly transport: AdminTransport = {
    call: async (target, api, request, limits = {}) => {
      const version = limits.version ?? Math.min(versionsOf(api).maxServedVersion, limits.maxVersion ?? Infinity);
      const id =
        typeof target === 'string'
          ? undefined
          : 'broker' in target
            ? target.broker
            : await findCoordinator(this.transport, target.coordinator, target.key);
      const response = await this.call(api, version, requestAt(request, version), id);
      if (response !== undefined) return response;
      throw new ClientError('CLIENT_UNREACHABLE', `no broker responds to ${api.name}`, { retriable: true });
    },
  };

  /** Whether the test has closed the brokers. */
  get areClosed(): boolean {
    return this.#brokers.isClosed;
  }

  /**
   * Calls the broker `id`; by default each broker in turn, because an isolated one cannot serve every request. Returns
   * undefined if the broker is not running.
   */
  async call<A extends Api>(
    api: A,
    version: number,
    request: RequestInputOf<A>,
    id?: number,
  ): Promise<ResponseOf<A> | undefined> {
    const { agents } = this.#brokers;
    const agent = id === undefined ? agents[this.#turn++ % agents.length] : this.#brokers.agentOf(id);
    return agent === undefined ? undefined : callAgent(agent, api, version, request);
  }

  /** Returns each broker's view of a topic. */
  async describeTopic(name: string): Promise<readonly (TopicMetadata | undefined)[]> {
    const request = { topics: [{ name }], allowAutoTopicCreation: false };
    const responses = this.#brokers.agents.map((agent) => callAgent(agent, apis.metadata, 9, request));
    return (await Promise.all(responses)).map((response) => response?.topics[0]);
  }

  /** Calls the coordinator of a group. */
  async callCoordinator<A extends Api>(
    groupId: string,
    api: A,
    version: number,
    request: RequestInputOf<A>,
  ): Promise<ResponseOf<A> | undefined> {
    const found = await this.call(apis.findCoordinator, 4, { keyType: 0, coordinatorKeys: [groupId] });
    const [coordinator] = found?.coordinators ?? [];
    if (coordinator?.errorCode !== 0) return undefined;
    return this.call(api, version, request, coordinator.nodeId);
  }

  /**
   * Retries while the attempt returns undefined or throws a retriable `ClientError`.
   *
   * @param explain - says what is missing when the time is over
   */
  async until<T>(
    timeoutMs: number,
    attempt: () => Promise<T | undefined>,
    explain: () => string,
    advice = '',
  ): Promise<NonNullable<T>> {
    const endMs = this.clock.monotonicMs() + timeoutMs;
    for (let retryAfterMs = firstRetryAfterMs; ; retryAfterMs = Math.min(2 * retryAfterMs, lastRetryAfterMs)) {
      if (this.areClosed) throw new BrokerError('BROKER_STOPPING', 'the brokers of this test are closed');
      const result = await attempt().catch((thrown: unknown) => {
        if (thrown instanceof ClientError && thrown.retriable) return undefined;
        throw thrown;
      });
      if (result !== undefined && result !== null) return result;
      if (this.clock.monotonicMs() >= endMs) throw new Error(`${explain()} after ${timeoutMs} ms${advice}`);
      await delay(this.clock, retryAfterMs);
    }
  }
}

async function callAgent<A extends Api>(
  agent: BrokerAgent,
  api: A,
  version: number,
  request: RequestInputOf<A>,
): Promise<ResponseOf<A> | undefined> {
  const chunks = encodeRequest(api, version, { correlationId: 1, clientId: '' }, request);
  // A broker may end while it responds.
  const frame = await agent.exchange(Buffer.concat(chunks).subarray(4)).catch(() => undefined);
  if (frame === undefined) return undefined;
  return decodeResponse(api, version, frame, decodeResponseHeader(api, version, frame).bodyStart);
}

/** Whether the same request can succeed when a leader or coordinator has been elected. */
export function isPassing(code: number): boolean {
  return code === errorCodes.UNKNOWN_TOPIC_OR_PARTITION || errorByCode(code)?.retriable === true;
}
