import type { PeerHandler } from '@streambus/broker-api';
import type { HandlerExtensions, ShareHooks } from '@streambus/handlers';
import type { MetadataDelta } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { assert, type Closers, fallbackTo, type MetricFamily } from '@streambus/runtime';
import type { Authorizer } from '@streambus/security';
import type { RequestContext } from '@streambus/server';
import type { OtherServices, ServiceKernel } from './context.ts';
import type { ApiCall, ServiceDefinition, ServiceHandle } from './definition.ts';
import { HostedService } from './hosted-service.ts';
import { ServiceProduceHooks } from './produce-hooks.ts';

/** Runs the services of one broker: starts each at its first need, and passes requests to it. */
export class ServiceHost implements HandlerExtensions {
  readonly hooks: ServiceProduceHooks;
  readonly shareHooks: ShareHooks = {
    find: (groupId, topic, partition) => {
      const service = this.#services.find(({ definition }) => definition.share?.appliesTo(groupId, topic));
      const share = service?.definition.share;
      if (service === undefined || share === undefined) return undefined;
      if (service.running !== undefined) return share.open(service.running, partition);
      return service
        .load()
        .then((running) => share.open(running, partition), fallbackTo('KAFKA_STORAGE_ERROR' as const));
    },
  };
  readonly prepareDeletion: HandlerExtensions['prepareDeletion'] = (topics, timeoutMs) =>
    Promise.all(
      this.#services.map(
        ({ definition, running }) => running && definition.prepareDeletion?.(running, topics, timeoutMs),
      ),
    ).then((saved) => saved.includes(true));
  readonly #services: readonly HostedService[];
  readonly #store: ServiceKernel['store'];

  constructor(definitions: readonly ServiceDefinition[], kernel: ServiceKernel) {
    this.#store = kernel.store;
    const others: OtherServices = {
      checkBatch: (topic, batch) => this.hooks.checkScheduled(topic, batch),
      admitFromBroker: (partition, batch) => this.hooks.admitFromBroker(partition, batch),
      allBudgets: () => this.#services.flatMap((each) => each.definition.budgets?.(each) ?? []),
      topicStates: () =>
        Promise.all(
          this.#services.flatMap((each) => {
            const { topicState } = each.definition;
            return topicState ? [each.load().then(topicState)] : [];
          }),
        ),
      prepareTruncation: async (partition, fromOffset) => {
        const results = this.#services.map((each) => each.definition.prepareTruncation?.(each, partition, fromOffset));
        return !(await Promise.all(results)).includes(false);
      },
    };
    this.#services = definitions.map((definition) => new HostedService(definition, kernel, others));
    this.hooks = new ServiceProduceHooks(this.#services, kernel);
  }

  /**
   * Starts the services that are needed now, and the others when they are. `closers` stops them in the reverse order
   * of their definitions.
   *
   * @throws the error of a service that is needed now, so that a broker with invalid settings for it does not start
   */
  async start(closers: Closers): Promise<void> {
    for (const service of this.#services) closers.add(() => service.stop());
    for (const service of this.#services) if (service.isNeeded()) await service.load();
    const startNeeded = (delta?: MetadataDelta): void => {
      for (const service of this.#services) service.startIfNeeded(delta);
    };
    closers.add(this.#store.subscribe(startNeeded, { isFromNow: true }));
    startNeeded();
  }

  /** The offset from which a replica must keep its records for any service. */
  neededOffset(partition: Partition): number {
    let offset = Number.POSITIVE_INFINITY;
    for (const service of this.#services) offset = Math.min(offset, service.neededOffset(partition));
    return offset;
  }

  /** @returns whether all services have done the work that was due by `timeMs` */
  catchUp(timeMs: number): boolean {
    const results = this.#services.map(({ definition, running }) => running && definition.catchUp?.(running, timeMs));
    return !results.includes(false);
  }

  async prepareStop(): Promise<void> {
    await Promise.all(this.#services.map(({ definition, running }) => running && definition.prepareStop?.(running)));
  }

  handleOf<Service extends object>(definition: ServiceDefinition<Service>): ServiceHandle<Service> {
    const service = this.#services.find((each) => each.definition === definition);
    assert(service !== undefined, () => `the service ${definition.name} is in the broker's list`);
    return service as HostedService<Service>;
  }

  createHandlers(authorizer: Authorizer): ReturnType<HandlerExtensions['createHandlers']> {
    return this.#services.flatMap((service) =>
      (service.definition.apis ?? []).map(({ api, audit, pipelined = false, handle }) => ({
        api,
        pipelined,
        audit,
        handle: (request, client) => handle(request, createCall(service, client, authorizer)),
      })),
    );
  }

  get peerHandlers(): readonly PeerHandler[] {
    return this.#services.flatMap((service) =>
      (service.definition.peerApis ?? []).map(({ api, handlerOf }) => ({
        api,
        handle: async (...request) => handlerOf(await service.load()).handle(...request),
      })),
    );
  }

  metrics(): readonly MetricFamily[] {
    return this.#services.flatMap(({ definition, running }) => definition.metrics?.(running) ?? []);
  }

  health(): readonly { readonly name: string; readonly ready: true; readonly detail: string }[] {
    return this.#services.flatMap(({ definition: { name, health }, running }) =>
      running && health ? [{ name, ready: true, detail: health(running) }] : [],
    );
  }
}

function createCall(service: HostedService, client: RequestContext, authorizer: Authorizer): ApiCall<object> {
  return {
    client,
    context: service.context,
    running: service.running,
    load: () => service.load(),
    allows: (operation, resourceType, resourceName) => authorizer.allows(client, operation, resourceType, resourceName),
  };
}
