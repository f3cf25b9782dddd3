import { BrokerError } from '@streambus/broker-api';
import type { MetadataDelta } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { Closers, reportIfProgrammingError, type Timer, toError } from '@streambus/runtime';
import { createContext, type OtherServices, type ServiceContext, type ServiceKernel } from './context.ts';
import type { ServiceDefinition, ServiceHandle } from './definition.ts';
import { Lazy } from './tasks.ts';

/** The delay before a service that is needed without any request is started again after a failure. */
const restartBackoffMs = 5_000;

/** The life cycle of one service in one broker. */
export class HostedService<Service extends object = object> implements ServiceHandle<Service> {
  readonly definition: ServiceDefinition<Service>;
  readonly context: ServiceContext;
  readonly #service = new Lazy(() => this.#start());
  /** Belongs to the latest attempt to start. */
  #closers = new Closers();
  #isStartingInBackground = false;
  #restart: Timer | undefined;
  #isStopped = false;

  constructor(definition: ServiceDefinition<Service>, kernel: ServiceKernel, others: OtherServices) {
    this.definition = definition;
    const logger = kernel.loggers[definition.logger ?? 'root'];
    this.context = createContext(kernel, { ...others, logger }, { add: (stop) => this.#closers.add(stop) });
  }

  get running(): Service | undefined {
    return this.#service.current;
  }

  isNeeded(delta?: MetadataDelta): boolean {
    const { store, config } = this.context;
    return this.definition.isNeeded?.(store.state, config, delta) ?? false;
  }

  /** Retention runs until after the services have stopped, and a stopped service no longer knows what it needs. */
  neededOffset(partition: Partition): number {
    if (this.definition.neededOffset === undefined) return Number.POSITIVE_INFINITY;
    return this.#isStopped ? 0 : this.definition.neededOffset(this, partition);
  }

  load(): Promise<Service> {
    return this.#service.get();
  }

  /** Starts the service in the background if it is needed, and retries for as long as it is. */
  startIfNeeded(delta?: MetadataDelta): void {
    if (this.running !== undefined || this.#isStartingInBackground || !this.isNeeded(delta)) return;
    this.#isStartingInBackground = true;
    this.load().catch((thrown: unknown) => {
      reportIfProgrammingError(thrown);
      if (this.#isStopped) return;
      const { clock, logger } = this.context;
      logger.error({ err: toError(thrown), service: this.definition.name }, 'cannot start a service; retrying');
      this.#restart = clock.setTimer(restartBackoffMs, () => {
        this.#isStartingInBackground = false;
        this.startIfNeeded();
      });
    });
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#restart?.cancel();
    await this.#service.settled();
    await this.#closers.close();
  }

  async #start(): Promise<Service> {
    if (this.#isStopped) throw new BrokerError('BROKER_STOPPING', 'the broker is stopping');
    this.#closers = new Closers();
    try {
      return await this.definition.start(this.context);
    } catch (thrown) {
      await this.#closers.close().catch(reportIfProgrammingError);
      throw thrown;
    }
  }
}
