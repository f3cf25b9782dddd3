import { answerRegistry, BrokerError, callPeer } from '@streambus/broker-api';
import { formatClient } from '@streambus/cluster';
import type { ConsoleRegistry } from '@streambus/console';
import { type Compression, schemasTopicName } from '@streambus/kafka';
import {
  contextOf,
  type RecordSchema,
  Registry,
  type RegistryCaller,
  type RegistryRequest,
  type RegistryResponse,
} from '@streambus/registry';
import { assert, delay, StreamBusError } from '@streambus/runtime';
import type { AccessClient } from '@streambus/security';
import { ClientCaller } from './registry-caller.ts';
import { createSchemaLog } from './schema-log.ts';
import { leaderOf, type RegistryServices } from './schema-topic.ts';
import { within } from './within.ts';

/** How long a request waits for a leader, such as during a failover. */
const forwardMs = 20_000;
const retryMs = 100;

/** The schema registry of one broker. */
export class RunningRegistry {
  readonly #services: RegistryServices;
  readonly #registry: Registry;
  readonly #stopping = new AbortController();

  constructor(services: RegistryServices, compression: Compression) {
    this.#services = services;
    const { clock, logger, clusterId } = services;
    this.#registry = new Registry({
      clock,
      logger,
      clusterId,
      log: createSchemaLog(services, compression),
      forward: (request, caller) => this.#forward(request, caller),
    });
  }

  start(): Promise<void> {
    return this.#registry.start();
  }

  async stop(): Promise<void> {
    this.#stopping.abort(new BrokerError('BROKER_STOPPING', 'the broker is stopping'));
    await this.#registry.stop();
  }

  findSchema(id: number | string): Promise<RecordSchema | undefined> {
    return this.#registry.findSchema(id);
  }

  /** The registry for the console, with the permissions of a user. */
  connect(client: AccessClient): ConsoleRegistry {
    const registry = this.#registry;
    const caller = new ClientCaller(client, this.#services.authorizer);
    return {
      ask(path) {
        const [place = '', query = ''] = path.split(/\?(.*)/s);
        return registry.handle({ method: 'GET', path: place, query, headers: {}, body: '' }, caller);
      },
      async findSchema(id, subject) {
        const schema = await registry.findSchema(id, subject === undefined ? undefined : contextOf(subject));
        return schema?.subjects.some((each) => caller.allows('READ', each)) ? schema : undefined;
      },
      encode: (schema, json, message) => registry.encodeRecord(schema, json, message),
      createExample: (schema) => registry.createExample(schema),
      compare: (next, earlier) => registry.compare(next, earlier),
    };
  }

  /** Answers the request of a client of this broker. */
  answer(request: RegistryRequest, client: AccessClient): Promise<RegistryResponse> {
    return this.#registry.handle(request, new ClientCaller(client, this.#services.authorizer));
  }

  /** Answers a request that another broker passed on. @returns undefined if this broker does not lead the topic */
  async answerForwarded(request: RegistryRequest, client: AccessClient): Promise<RegistryResponse | undefined> {
    const { partitions, authorizer } = this.#services;
    await partitions.settled(schemasTopicName);
    if (partitions.lookup(schemasTopicName, 0).kind !== 'leading') return undefined;
    return this.#registry.handle(request, new ClientCaller(client, authorizer, true));
  }

  /** Sends a request to the leader, and waits for the next one while there is none. */
  async #forward(request: RegistryRequest, caller: RegistryCaller): Promise<RegistryResponse> {
    assert(caller instanceof ClientCaller, 'requests come from answer()');
    const { clock, config, store, topics } = this.#services;
    if (!store.state.topics.has(schemasTopicName)) await topics.createOnFirstUse(schemasTopicName);
    const untilMs = clock.monotonicMs() + forwardMs;
    for (;;) {
      const leader = leaderOf(this.#services);
      try {
        const response =
          leader === config.nodeId
            ? await this.answerForwarded(request, caller.client)
            : leader !== undefined && (await this.#send(leader, request, caller.client));
        if (response) return response;
      } catch (thrown) {
        const mayBeDone = !(thrown instanceof StreamBusError) || thrown.outcome === 'unknown';
        // Only a deletion has another answer the second time.
        if ((request.method === 'DELETE' && mayBeDone) || clock.monotonicMs() >= untilMs) throw thrown;
      }
      if (clock.monotonicMs() >= untilMs) {
        throw new BrokerError('BROKER_PEER_UNREACHABLE', `${schemasTopicName} has no leader`, { retriable: true });
      }
      await delay(clock, retryMs, this.#stopping.signal);
    }
  }

  async #send(leader: number, request: RegistryRequest, client: AccessClient): Promise<RegistryResponse | undefined> {
    const passed = { client: formatClient(client), request: Buffer.from(JSON.stringify(request)) };
    const { clock, peers } = this.#services;
    const { response } = await within(clock, { ms: forwardMs, signal: this.#stopping.signal }, (signal) =>
      callPeer(peers, leader, { api: answerRegistry, version: 0 }, passed, signal),
    );
    return response === null ? undefined : (JSON.parse(Buffer.from(response).toString()) as RegistryResponse);
  }
}
