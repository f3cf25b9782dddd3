import { apis, type DescribeConfigsRequestInput, type DescribeConfigsResponse } from '@streambus/kafka';
import { CliError } from '../base/errors.ts';
import type { CallBroker } from './protocol-call.ts';

/** A setting that was changed at runtime. */
export interface DynamicSetting {
  readonly key: string;
  readonly value: string;
  /** Null: for all brokers. */
  readonly broker: number | null;
}

/** A change of a setting. */
export interface SettingChange {
  readonly key: string;
  /** Undefined: the value from the start of the broker applies again. */
  readonly value: string | undefined;
}

/** Kafka's codes for types of resources. */
export const resourceTypes = { broker: 4, brokerLogger: 8, clientMetrics: 16 } as const;

/** A resource with settings. */
export interface ConfiguredResource {
  readonly resourceType: number;
  readonly resourceName: string;
}

/** DescribeConfigs: where a value comes from. */
const sources = { broker: 2, cluster: 3 } as const;
/** IncrementalAlterConfigs. */
const operations = { set: 0, unset: 1 } as const;

/** Returns the changed settings in force on a broker, which must be the one that is asked; without an id, those of all brokers. */
export async function readDynamicSettings(call: CallBroker, broker?: number): Promise<readonly DynamicSetting[]> {
  const resource = { resourceType: resourceTypes.broker, resourceName: broker === undefined ? '' : String(broker) };
  const configs = await readSettings(call, resource);
  const implied = await readDefaults(call, [{ ...resource, configurationKeys: null }]);
  return configs.flatMap(({ name: key, value, configSource }) => {
    if (implied.has(key) || (configSource !== sources.broker && configSource !== sources.cluster)) return [];
    return [{ key, value: value ?? '', broker: configSource === sources.broker ? (broker ?? null) : null }];
  });
}

/** Returns all settings of a resource. @throws CliError */
export async function readSettings(
  call: CallBroker,
  resource: ConfiguredResource,
): Promise<DescribeConfigsResponse['results'][number]['configs']> {
  const { results } = await call(apis.describeConfigs, { resources: [{ ...resource, configurationKeys: null }] });
  const [result] = results;
  if (result !== undefined && result.errorCode === 0) return result.configs;
  throw new CliError('CLI_FAILED', `cannot read settings: ${result?.errorMessage ?? 'no response'}`);
}

/**
 * The names of settings that were never set. `min.insync.replicas` is always shown as set for all brokers, as in Kafka;
 * only version 0 tells whether it is.
 */
async function readDefaults(
  call: CallBroker,
  resources: DescribeConfigsRequestInput['resources'],
): Promise<ReadonlySet<string>> {
  const { results } = await call(apis.describeConfigs, { resources }, 0);
  const defaults = results.flatMap(({ configs }) => configs.filter(({ isDefault }) => isDefault));
  return new Set(defaults.map(({ name }) => name));
}

/** Changes settings of a resource. @throws CliError */
export async function changeSettings(
  call: CallBroker,
  changes: readonly SettingChange[],
  resource: ConfiguredResource,
): Promise<void> {
  const configs = changes.map(({ key: name, value }) => ({
    name,
    configOperation: value === undefined ? operations.unset : operations.set,
    value: value ?? null,
  }));
  const resources = [{ ...resource, configs }];
  const { responses } = await call(apis.incrementalAlterConfigs, { resources, validateOnly: false });
  const refused = responses.find(({ errorCode }) => errorCode !== 0);
  if (refused !== undefined) throw new CliError('CLI_FAILED', `cannot change settings: ${refused.errorMessage}`);
}
