import { answerRegistry, BrokerError, type PeerHandler, readSchemas } from '@streambus/broker-api';
import { parseClient } from '@streambus/cluster';
import type { ConnectRegistry, ConsoleRegistry } from '@streambus/console';
import { type Compression, schemasTopicName } from '@streambus/kafka';
import type { RecordSchema, RegistryRequest } from '@streambus/registry';
import { assert, type Clock, type Logger, nextTurn, reportIfProgrammingError, toError } from '@streambus/runtime';
import type { HttpClient } from '@streambus/server';
import type { RegistryHttp } from './registry-http.ts';
import type { RunningRegistry } from './running-registry.ts';
import type { RegistryServices } from './schema-topic.ts';

/** Dependencies of {@link BrokerRegistry}. */
export interface BrokerRegistryParts {
  /** Undefined while the broker starts; it serves no client then. */
  services(): RegistryServices | undefined;
  readonly compression: Compression;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The schema registry of a broker. It is loaded with the first request, and reads its topic from then on. */
export class BrokerRegistry {
  readonly #parts: BrokerRegistryParts;
  #running: Promise<RunningRegistry> | undefined;
  #http: Promise<RegistryHttp> | undefined;
  #isStopped = false;

  constructor(parts: BrokerRegistryParts) {
    this.#parts = parts;
  }

  /** Serves clients that speak HTTP on a listener for Kafka clients. */
  readonly serveHttp = (client: HttpClient, isEncrypted: boolean): (() => void) => {
    let finish: (() => void) | undefined;
    let isFinishing = false;
    this.#http ??= this.#openHttp();
    this.#http.then(
      (http) => {
        finish = http.serve(client, isEncrypted);
        if (isFinishing) finish();
      },
      (thrown) => {
        reportIfProgrammingError(thrown);
        this.#fail(client, thrown);
      },
    );
    return () => {
      isFinishing = true;
      finish?.();
    };
  };

  /** Finds the schema of a record by its id or GUID. */
  readonly findSchema = async (id: number | string): Promise<RecordSchema | undefined> =>
    (await this.#load()).findSchema(id);

  /** Opens the registry for the console. A topic without schemas does not load it. */
  readonly connect: ConnectRegistry = (client) => {
    const opened = async (): Promise<ConsoleRegistry> => (await this.#load()).connect(client);
    return {
      ask: async (path) => (await opened()).ask(path),
      findSchema: async (id, subject) =>
        this.#parts.services()?.store.state.topics.has(schemasTopicName) === true
          ? (await opened()).findSchema(id, subject)
          : undefined,
      encode: async (schema, json, message) => (await opened()).encode(schema, json, message),
      createExample: async (schema) => (await opened()).createExample(schema),
      compare: async (next, earlier) => (await opened()).compare(next, earlier),
    };
  };

  /** Answer other brokers. */
  peerHandlers(services: RegistryServices): readonly PeerHandler[] {
    const answer: PeerHandler<typeof answerRegistry> = {
      api: answerRegistry,
      handle: async (from, { client: text, request }) => {
        const client = parseClient(text);
        if (client === undefined) {
          throw new BrokerError('BROKER_REQUEST_INVALID', `broker ${from} named the client ${JSON.stringify(text)}`);
        }
        const registry = await this.#load();
        const passed = JSON.parse(Buffer.from(request).toString()) as RegistryRequest;
        const response = await registry.answerForwarded(passed, client);
        return { response: response === undefined ? null : Buffer.from(JSON.stringify(response)) };
      },
    };
    const read: PeerHandler<typeof readSchemas> = {
      api: readSchemas,
      async handle(_from, wish, signal) {
        const { readLeading } = await import('./schema-topic.ts');
        return (await readLeading(services, wish, signal)) ?? { endOffset: -1, records: new Uint8Array() };
      },
    };
    return [answer, read] as unknown as readonly PeerHandler[];
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await (await this.#running?.catch(() => undefined))?.stop();
  }

  #load(): Promise<RunningRegistry> {
    this.#running ??= this.#start();
    return this.#running;
  }

  async #start(): Promise<RunningRegistry> {
    // All modules together would occupy the event loop for too long.
    await import('@streambus/schemas');
    await nextTurn(this.#parts.clock);
    const { RunningRegistry: Loaded } = await import('./running-registry.ts');
    const services = this.#parts.services();
    assert(services !== undefined, 'clients and brokers are served once the services exist');
    if (this.#isStopped) throw new BrokerError('BROKER_STOPPING', 'the broker is stopping');
    const registry = new Loaded(services, this.#parts.compression);
    await registry.start();
    return registry;
  }

  async #openHttp(): Promise<RegistryHttp> {
    const registry = await this.#load();
    await nextTurn(this.#parts.clock);
    const [{ RegistryHttp: Http }, { createRegistryLogin }, { isKnownHost }] = await Promise.all([
      import('./registry-http.ts'),
      import('./registry-login.ts'),
      import('./known-host.ts'),
    ]);
    const { clock, logger } = this.#parts;
    const login = createRegistryLogin({ clock, logger });
    const services = this.#parts.services();
    assert(services !== undefined, 'the registry has started');
    return new Http({
      clock,
      logger,
      login,
      isKnownHost: (host) => isKnownHost(services, host),
      answer: (request, client) => registry.answer(request, client),
    });
  }

  #fail({ connection }: HttpClient, thrown: unknown): void {
    if (!this.#isStopped) this.#parts.logger.error({ err: toError(thrown) }, 'cannot load the schema registry');
    connection.destroy();
  }
}
