import type { BrokerAppendHooks, ProduceHooks } from '@streambus/handlers';
import type { ErrorName } from '@streambus/kafka';
import type { ConfigValues } from '@streambus/metadata';
import type { CheckedBatch, Partition, RefusedBatch } from '@streambus/replication';
import { fallbackTo, reportIfProgrammingError, toError } from '@streambus/runtime';
import type { ServiceKernel } from './context.ts';
import type { HostedService } from './hosted-service.ts';

/** Combines the produce hooks of all services. */
export class ServiceProduceHooks implements ProduceHooks, BrokerAppendHooks {
  readonly #services: readonly HostedService[];
  readonly #kernel: Pick<ServiceKernel, 'config' | 'store'>;

  constructor(services: readonly HostedService[], kernel: Pick<ServiceKernel, 'config' | 'store'>) {
    this.#services = services.filter(({ definition }) => definition.produce !== undefined);
    this.#kernel = kernel;
  }

  appliesTo(configs: ConfigValues): boolean {
    for (const { definition } of this.#services) {
      if (definition.produce?.appliesTo(configs, this.#kernel.config)) return true;
    }
    return false;
  }

  async intercept(
    partition: Partition,
    batch: CheckedBatch,
    client: string,
    writeOnly?: string,
  ): ReturnType<ProduceHooks['intercept']> {
    const refusal = await this.check(partition.topic, batch.bytes, client);
    if (refusal !== undefined) return refusal;
    for (const { definition, running } of this.#servicesOf(partition.topic)) {
      // A setting has changed since the checks, which started the services of the topic.
      if (running === undefined) return this.intercept(partition, batch, client, writeOnly);
      const result = await definition.produce?.replace?.(running, partition, batch, writeOnly);
      if (result !== undefined) return result;
    }
    return undefined;
  }

  /** Starts the services of a topic and runs their checks. A batch is refused if one of them cannot start. */
  async check(topic: string, batch: Uint8Array, client = ''): Promise<RefusedBatch | undefined> {
    for (const service of this.#servicesOf(topic)) {
      let { running } = service;
      try {
        running ??= await service.load();
      } catch (thrown) {
        return startFailure(service.definition.name, thrown);
      }
      const refusal = await service.definition.produce?.check?.(running, topic, batch, client);
      if (refusal !== undefined) return refusal;
    }
    return undefined;
  }

  /** Runs the checks for a record that a broker will append later. */
  async checkScheduled(topic: string, batch: Uint8Array): Promise<RefusedBatch | undefined> {
    let refusal = await this.check(topic, batch);
    for (const { definition, running } of this.#servicesOf(topic))
      if (running !== undefined) refusal ??= await definition.produce?.checkScheduled?.(running, topic, batch);
    return refusal;
  }

  async admitFromBroker(partition: Partition, batch: CheckedBatch): Promise<ErrorName | undefined> {
    const service = this.#servicesOf(partition.topic).find(({ definition }) => definition.produce?.admitFromBroker);
    if (service === undefined) return undefined;
    const running = await service.load().catch(fallbackTo(undefined));
    return running ? service.definition.produce?.admitFromBroker?.(running, partition, batch) : 'KAFKA_STORAGE_ERROR';
  }

  #servicesOf(topic: string): readonly HostedService[] {
    const { store, config } = this.#kernel;
    const configs = store.state.topics.get(topic)?.configs;
    return this.#services.filter(({ definition }) => configs && definition.produce?.appliesTo(configs, config));
  }
}

function startFailure(name: string, thrown: unknown): RefusedBatch {
  // Producers retry after a storage error.
  const code = reportIfProgrammingError(thrown) ? 'UNKNOWN_SERVER_ERROR' : 'KAFKA_STORAGE_ERROR';
  return { kind: 'refused', code, message: `the ${name} service cannot start: ${toError(thrown).message}` };
}
