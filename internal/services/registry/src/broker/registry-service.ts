import { answerRegistry, BrokerError, type PeerHandler, readSchemas } from '@streambus/broker-api';
import { parseClient } from '@streambus/cluster';
import { nextTurn } from '@streambus/runtime';
import type { ServiceContext } from '@streambus/service';
import { Lazy } from '@streambus/service/tasks';
import type { RegistryRequest } from '../ports/request.ts';
import { findIdleContentChecks } from '../schema-checks/checked-parts.ts';
import type { SchemaChecks } from '../schema-checks/schema-checks.ts';
import type { SchemaPool } from '../schemas/schema-pool.ts';
import type { RegistryHttp } from './registry-http.ts';
import type { RunningRegistry } from './running-registry.ts';
import { readLeading } from './schema-topic.ts';

const idleContentCheck =
  'streambus.schema.validation.content checks nothing without confluent.value.schema.validation or confluent.key.schema.validation';

/** The parts of the schema registry in a broker. Each is loaded at its first use: a broker that only leads `_schemas` needs none. */
export class RegistryService {
  readonly checks: Lazy<SchemaChecks> = new Lazy(() => this.#startChecks());
  readonly pool: Lazy<SchemaPool> = new Lazy(() => this.#startPool());
  readonly registry: Lazy<RunningRegistry> = new Lazy(() => this.#startRegistry());
  readonly http: Lazy<RegistryHttp> = new Lazy(() => this.#startHttp());
  readonly #context: ServiceContext;
  #isStopped = false;

  constructor(context: ServiceContext) {
    this.#context = context;
    context.onStop(
      context.store.subscribe((delta, state) => {
        for (const topic of findIdleContentChecks(state, delta))
          context.logger.warn({ code: 'SB_IDLE_CONTENT_CHECK', topic }, idleContentCheck);
      }),
    );
    context.onStop(async () => {
      this.#isStopped = true;
      await (await this.pool.settled())?.stop();
      await (await this.registry.settled())?.stop();
    });
  }

  /** Handles the HTTP requests that other brokers forward. */
  readonly forwardedHandler: PeerHandler<typeof answerRegistry> = {
    api: answerRegistry,
    handle: async (from, { client: text, request }) => {
      const client = parseClient(text);
      if (client === undefined) {
        throw new BrokerError('BROKER_REQUEST_INVALID', `broker ${from} named the client ${JSON.stringify(text)}`);
      }
      const registry = await this.registry.get();
      const { clock } = this.#context;
      const { decodeJson, encodeJson } = await import('../base/long-json.ts');
      const forwarded = (await decodeJson(clock, request)) as RegistryRequest;
      const response = await registry.respondToForwarded(forwarded, client);
      return { response: response === undefined ? null : await encodeJson(clock, response) };
    },
  };

  /** Serves `_schemas` to the registries of other brokers. */
  readonly readHandler: PeerHandler<typeof readSchemas> = {
    api: readSchemas,
    handle: async (_from, range, signal) =>
      (await readLeading(this.#context, range, signal)) ?? { endOffset: -1, records: new Uint8Array() },
  };

  async #startChecks(): Promise<SchemaChecks> {
    const { SchemaChecks: Checks } = await import('../schema-checks/schema-checks.ts');
    return new Checks({
      store: this.#context.store,
      logger: this.#context.logger,
      pool: await this.pool.get(),
      findSchema: async (id, context) => (await this.registry.get()).findSchema(id, context),
      catchUp: async () => (await this.registry.get()).catchUp(),
    });
  }

  async #startPool(): Promise<SchemaPool> {
    const { SchemaPool: Pool } = await import('../schemas/schema-pool.ts');
    const pool = new Pool(this.#context.clock, { budgetBytes: this.#context.budgets.schemaProcessBytes });
    if (this.#isStopped) await pool.stop();
    return pool;
  }

  async #startRegistry(): Promise<RunningRegistry> {
    // Import the modules one at a time, because loading all at once would block the event loop for too long.
    await import('@streambus/schemas');
    await nextTurn(this.#context.clock);
    const { RunningRegistry: Loaded } = await import('./running-registry.ts');
    const pool = await this.pool.get();
    if (this.#isStopped) throw new BrokerError('BROKER_STOPPING', 'the broker is stopping');
    const registry = new Loaded(this.#context, this.#context.compression, pool, this.#context.budgets.schemaBytes);
    await registry.start();
    return registry;
  }

  async #startHttp(): Promise<RegistryHttp> {
    const registry = await this.registry.get();
    await nextTurn(this.#context.clock);
    const { RegistryHttp: Http } = await import('./registry-http.ts');
    return new Http(this.#context, registry);
  }
}
