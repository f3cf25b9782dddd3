import { answerRegistry, BrokerError, callPeer } from '@streambus/broker-api';
import { formatClient } from '@streambus/cluster';
import { type Compression, schemasTopicName } from '@streambus/kafka';
import { metadataLevel } from '@streambus/metadata';
import { assert, delay, StreamBusError, withDeadline } from '@streambus/runtime';
import { type AccessClient, type Authorizer, type Operation, registryResource } from '@streambus/security';
import { Registry } from '../api/registry.ts';
import { decodeJson, encodeJson } from '../base/long-json.ts';
import { maxCharactersIn } from '../base/text-budget.ts';
import type {
  RegistryCaller,
  RegistryOperation,
  RegistryRequest,
  RegistryResponse,
  ResponseDelivery,
} from '../ports/request.ts';
import { checkAccess } from '../routes/services.ts';
import { contextOfTopic } from '../schema-checks/topic-context.ts';
import type { RecordSchema } from '../schemas/record-schema.ts';
import type { SchemaPool } from '../schemas/schema-pool.ts';
import { SchemaTools } from '../schemas/schema-tools.ts';
import { contextOf } from '../state/subject-name.ts';
import type { RegistryConnection } from './registry-connection.ts';
import { createSchemaLog } from './schema-log.ts';
import { leaderOf, type RegistryContext } from './schema-topic.ts';

const operations: Readonly<Record<RegistryOperation, Operation>> = {
  READ: 'read',
  WRITE: 'write',
  DELETE: 'delete',
  DESCRIBE: 'describe',
  DESCRIBE_CONFIGS: 'describeConfigs',
  ALTER_CONFIGS: 'alterConfigs',
};

/** How long a request waits for a leader, such as during a failover. */
const forwardMs = 20_000;
const retryMs = 100;

/** The schema registry of one broker. */
export class RunningRegistry {
  readonly #context: RegistryContext;
  readonly #registry: Registry;
  readonly #stopping = new AbortController();

  constructor(context: RegistryContext, compression: Compression, pool: SchemaPool, maxStateBytes: number) {
    this.#context = context;
    const { clock, logger, random, clusterId, version, store } = context;
    this.#registry = new Registry({
      clock,
      logger,
      random,
      clusterId,
      version,
      metadataLevel: () => metadataLevel(store.state),
      tools: new SchemaTools(pool),
      maxHeldCharacters: maxCharactersIn(context.config.memoryMaxBytes),
      maxStateBytes,
      log: createSchemaLog(context, compression),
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

  findSchema(id: number | string, context: string): Promise<RecordSchema | undefined> {
    return this.#registry.findSchema(id, context);
  }

  measure(): ReturnType<Registry['measure']> {
    return this.#registry.measure();
  }

  catchUp(): Promise<void> {
    return this.#registry.catchUp();
  }

  /** The registry for the console, with the permissions of a user. */
  connect(client: AccessClient): RegistryConnection {
    const registry = this.#registry;
    const caller = new ClientCaller(client, this.#context.authorizer);
    const ifReadable = (schema: RecordSchema | undefined): RecordSchema | undefined => {
      // The console shows a subject beside each record.
      const subjects = schema?.subjects.filter((each) => caller.allows('READ', each)) ?? [];
      return schema !== undefined && subjects.length > 0 ? { ...schema, subjects } : undefined;
    };
    // Records, examples and problems show the fields of referenced schemas too.
    const authorize = (schema: RecordSchema): RecordSchema => {
      for (const subject of schema.referencedSubjects) checkAccess(caller, 'READ', subject);
      return schema;
    };
    return {
      ask(path) {
        const [place = '', query = ''] = path.split(/\?(.*)/s);
        return registry.handle({ method: 'GET', path: place, query, headers: {}, body: '' }, caller);
      },
      findSchema: async (id, subject) => ifReadable(await registry.findSchema(id, contextOf(subject))),
      findRecordSchema: async (id, topic) => {
        const context = contextOfTopic(this.#context.store.state.topics.get(topic)?.configs);
        const subjects = [`${topic}-key`, `${topic}-value`];
        const schema = ifReadable(
          await (context === undefined
            ? registry.findSchemaOfSubjects(id, subjects)
            : registry.findSchema(id, context)),
        );
        return schema?.referencedSubjects.every((each) => caller.allows('READ', each)) ? schema : undefined;
      },
      encode: async (schema, json, message) => registry.encodeRecord(authorize(schema), json, message),
      createExample: async (schema) => registry.createExample(authorize(schema)),
      compare: async (next, earlier) => registry.compare(authorize(next), authorize(earlier)),
    };
  }

  /** Handles a request from a client of this broker. */
  respond(request: RegistryRequest, client: AccessClient, delivery: ResponseDelivery): Promise<RegistryResponse> {
    return this.#registry.handle(request, new ClientCaller(client, this.#context.authorizer), delivery);
  }

  /** Handles a request that another broker forwarded. @returns undefined if this broker does not lead the topic */
  async respondToForwarded(request: RegistryRequest, client: AccessClient): Promise<RegistryResponse | undefined> {
    const { partitions, authorizer } = this.#context;
    await partitions.settled(schemasTopicName);
    if (partitions.lookup(schemasTopicName, 0).kind !== 'leading') return undefined;
    return this.#registry.handle(request, new ClientCaller(client, authorizer, true));
  }

  /** Sends a request to the leader. While there is no leader, it waits for one. */
  async #forward(request: RegistryRequest, caller: RegistryCaller): Promise<RegistryResponse> {
    assert(caller instanceof ClientCaller, 'requests come from respond()');
    const { clock, config, store, topics } = this.#context;
    if (!store.state.topics.has(schemasTopicName)) await topics.createOnFirstUse(schemasTopicName);
    const untilMs = clock.monotonicMs() + forwardMs;
    for (;;) {
      const leader = leaderOf(this.#context);
      try {
        const response =
          leader === config.nodeId
            ? await this.respondToForwarded(request, caller.client)
            : leader !== undefined && (await this.#send(leader, request, caller.client));
        if (response) return response;
      } catch (thrown) {
        const mayBeDone = !(thrown instanceof StreamBusError) || thrown.outcome === 'unknown';
        // Only a deletion is not idempotent: repeating it changes the response.
        if ((request.method === 'DELETE' && mayBeDone) || clock.monotonicMs() >= untilMs) throw thrown;
      }
      if (clock.monotonicMs() >= untilMs) {
        throw new BrokerError('BROKER_PEER_UNREACHABLE', `${schemasTopicName} has no leader`, { retriable: true });
      }
      await delay(clock, retryMs, this.#stopping.signal);
    }
  }

  async #send(leader: number, request: RegistryRequest, client: AccessClient): Promise<RegistryResponse | undefined> {
    const { clock, peers } = this.#context;
    const passed = { client: formatClient(client), request: await encodeJson(clock, request) };
    const timeoutError = (): Error => new Error(`there was no response within ${forwardMs} ms`);
    const { response } = await withDeadline(
      (signal) => callPeer(peers, leader, { api: answerRegistry, version: 0 }, passed, signal),
      { clock, timeoutMs: forwardMs, timeoutError, signal: this.#stopping.signal },
    );
    return response === null ? undefined : ((await decodeJson(clock, response)) as RegistryResponse);
  }
}

/** A client of the registry with its permissions. */
class ClientCaller implements RegistryCaller {
  readonly client: AccessClient;
  readonly isForwarded: boolean;
  readonly #authorizer: Authorizer;

  constructor(client: AccessClient, authorizer: Authorizer, isForwarded = false) {
    this.client = client;
    this.isForwarded = isForwarded;
    this.#authorizer = authorizer;
  }

  allows(operation: RegistryOperation, subject: string | undefined): boolean {
    return subject === undefined
      ? this.#authorizer.allows(this.client, operations[operation], 'registry', registryResource)
      : this.#authorizer.allows(this.client, operations[operation], 'subject', subject);
  }
}
