import type { PeerHandler } from '@streambus/broker-api';
import type { ApiPermissions, AuditedApi, BudgetRefusal, FoundPartition, Replacement } from '@streambus/handlers';
import type { Api, ErrorName, RequestOf, ResponseInputOf } from '@streambus/kafka';
import type { ConfigValues, MetadataDelta, MetadataState, Topic } from '@streambus/metadata';
import type { CheckedBatch, Partition, RefusedBatch } from '@streambus/replication';
import type { MetricFamily } from '@streambus/runtime';
import type { Operation, ResourceType } from '@streambus/security';
import type { RequestContext } from '@streambus/server';
import type { BrokerConfig, BrokerLoggers } from '@streambus/settings';
import type { Budget } from './budgets.ts';
import type { ServiceContext } from './context.ts';
import type { TopicState } from './topic-state.ts';

/**
 * Describes a service to the broker. Every broker loads all definitions at startup, so a definition imports the
 * service's code only inside {@link start}.
 *
 * @typeParam Service - the running service
 */
export interface ServiceDefinition<Service extends object = object> {
  /** For log lines and health checks. */
  readonly name: string;
  /** The logger whose level applies. Default: `root`. */
  readonly logger?: keyof BrokerLoggers;
  /**
   * Whether to start the service without a request for it. It is checked at startup and after each change of the
   * metadata, until the service runs. Default: never.
   *
   * @param delta - what has changed since the last check, if that is known
   */
  isNeeded?(state: MetadataState, config: BrokerConfig, delta?: MetadataDelta): boolean;
  /** Starts the service. After a failure, whatever it has begun through `context` is stopped, and it is called again later. */
  start(context: ServiceContext): Promise<Service> | Service;
  /** APIs for clients. */
  readonly apis?: readonly ServiceApi<Service>[];
  /** APIs for other brokers. A request starts the service. */
  readonly peerApis?: readonly PeerApi<Service>[];
  readonly produce?: ProduceHook<Service>;
  readonly share?: ShareHook<Service>;
  /** The offset from which a replica must keep its records for this service, which may not run yet; Infinity for none. */
  neededOffset?(service: ServiceHandle<Service>, partition: Partition): number;
  /** Called before another service truncates a read-only partition. @returns false if it has to be called again first */
  prepareTruncation?(service: ServiceHandle<Service>, partition: Partition, fromOffset: number): Promise<boolean>;
  /**
   * Called before a client's request deletes topics, on the broker that handles it. It must resolve within `timeoutMs`.
   *
   * @returns whether the service has saved the topics, so that they can be restored
   */
  prepareDeletion?(service: Service, topics: readonly Topic[], timeoutMs: number): Promise<boolean>;
  /** Lets mirrors copy state of topics that the service keeps outside of them. */
  topicState?(service: Service): TopicState;
  /** Called for each scrape. @param service - undefined unless it runs */
  metrics?(service: Service | undefined): readonly MetricFamily[];
  /** The service's budgets, also while it does not run. It is called every few seconds, so it must be cheap. */
  budgets?(service: ServiceHandle<Service>): readonly Budget[];
  /** The state in words, for `/health/ready`. A service never makes a broker unready. */
  health?(service: Service): string;
  /**
   * Starts the work that is due, after a test has advanced the time. It is called until it returns true.
   *
   * @returns whether everything that was due by `timeMs` is done
   */
  catchUp?(service: Service, timeMs: number): boolean;
  /** The first step of a shutdown, before partitions move to other leaders. */
  prepareStop?(service: Service): Promise<void>;
}

/** A service that may not run yet. */
export interface ServiceHandle<Service> {
  readonly context: ServiceContext;
  /** Undefined until it has started. */
  readonly running: Service | undefined;
  /** Starts it unless it runs. @throws the error of its start; BrokerError `BROKER_STOPPING` */
  load(): Promise<Service>;
}

/** A client's request to a service. Authorize it before `load()`, so that a denied request starts nothing. */
export interface ApiCall<Service> extends ServiceHandle<Service> {
  readonly client: RequestContext;
  /** Whether the client has a permission. A denial that the response reports goes to the audit log. */
  allows(operation: Operation, resourceType: ResourceType, resourceName: string): boolean;
}

export interface ServiceApi<Service, A extends Api = Api> {
  readonly api: A;
  /** Every permission that `handle` may check. A test compares this list with the checks that it makes. */
  readonly permissions: ApiPermissions;
  /** Required for an API that changes something. */
  readonly audit?: AuditedApi<A>;
  /** Whether a request may start before the previous one of its connection has its response. Default false. */
  readonly pipelined?: boolean;
  handle(request: RequestOf<A>, call: ApiCall<Service>): Promise<ResponseInputOf<A>> | ResponseInputOf<A>;
}

/** Derives the types of request and response from `api`. */
export function defineApi<Service, A extends Api>(api: ServiceApi<Service, A>): ServiceApi<Service> {
  return api as ServiceApi<Service>;
}

export interface PeerApi<Service> {
  readonly api: Api;
  handlerOf(service: Service): PeerHandler;
}

export function definePeerApi<Service, A extends Api>(
  api: A,
  handlerOf: (service: Service) => PeerHandler<A>,
): PeerApi<Service> {
  return { api, handlerOf } as PeerApi<Service>;
}

/** Takes part in Produce requests. The first batch for a topic to which it applies starts the service. */
export interface ProduceHook<Service> {
  /** Called for every batch of every topic, so it must be cheap. @param configs - the topic's own settings */
  appliesTo(configs: ConfigValues, config: BrokerConfig): boolean;
  /**
   * Validates a well-formed batch. The checks of all services come before any {@link replace}.
   *
   * @param client - identifies the producer, so that expensive checks can be shared fairly
   */
  check?(service: Service, topic: string, batch: Uint8Array, client: string): Promise<RefusedBatch | undefined>;
  /**
   * @param writeOnly - the producer's principal, if that may neither read nor delete the topic
   * @returns undefined to leave the batch as it is; otherwise no later service sees it
   */
  replace?(
    service: Service,
    partition: Partition,
    batch: CheckedBatch,
    writeOnly?: string,
  ): Promise<RefusedBatch | BudgetRefusal | Replacement | undefined>;
  /** Validates the uncompressed record of a new schedule, after {@link check}. No {@link replace} will see it. */
  checkScheduled?(service: Service, topic: string, batch: Uint8Array): Promise<RefusedBatch | undefined>;
  /** The only hook for a batch that a broker writes. Its records are acknowledged, so the sender retries any error. */
  admitFromBroker?(service: Service, partition: Partition, batch: CheckedBatch): Promise<ErrorName | undefined>;
}

/** Delivers a topic's records to a share group, in place of the kernel. The group's first request starts the service. */
export interface ShareHook<Service> {
  /** Called for every request of every share group, so it must be cheap. */
  appliesTo(groupId: string, topic: Topic): boolean;
  /** @param partition - led by this broker */
  open(service: Service, partition: Partition): FoundPartition;
}
