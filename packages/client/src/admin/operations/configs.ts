import { apis, type DescribeConfigsResponse, errorCodes } from '@streambus/kafka';
import type { Target } from '../../cluster/cluster-link.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { type Errors, inBatches, indexBy, ResultCollector, type Results, valueAt } from './results.ts';
import type { AdminTransport, ChangeOptions } from './transport.ts';

/** The protocol's codes for resources that have settings. */
export const configTypes = { topic: 2, broker: 4, brokerLogger: 8, clientMetrics: 16, group: 32 } as const;
export type ConfigType = keyof typeof configTypes;

/** The protocol's codes for the source of a value (KIP-226). */
export const configSources = { topic: 1, broker: 2, cluster: 3, file: 4, default: 5, group: 8 } as const;

export type ConfigEntry = DescribeConfigsResponse['results'][number]['configs'][number];

export interface DescribeConfigsOptions {
  /** Default: all settings. */
  readonly keys?: readonly string[] | undefined;
  readonly includeSynonyms?: boolean | undefined;
  readonly includeDocumentation?: boolean | undefined;
  /** Default: the newest that both sides support. */
  readonly version?: number | undefined;
}

/** The response has about 50 settings for each resource. */
const resourcesPerRequest = 500;
const operations = { set: 0, delete: 1 } as const;

/** @param names - of brokers: their ids, or an empty name for the cluster-wide settings @returns the settings by name */
export async function describeConfigs(
  transport: AdminTransport,
  type: ConfigType,
  names: readonly string[],
  { keys, includeSynonyms = false, includeDocumentation = false, version }: DescribeConfigsOptions = {},
): Promise<Results<string, readonly ConfigEntry[]>> {
  const results = new ResultCollector<string, readonly ConfigEntry[]>();
  for (const [target, some] of requestsFor(type, names)) {
    const resources = some.map((resourceName) => ({
      resourceType: configTypes[type],
      resourceName,
      configurationKeys: keys ?? null,
    }));
    const request = { resources, includeSynonyms, includeDocumentation };
    const response = await transport.call(target, apis.describeConfigs, request, { version });
    const entries = indexBy(response.results, ({ resourceName }) => resourceName);
    for (const name of some)
      results.add(name, entries.get(name), `cannot read the settings of ${label(type, name)}`, (one) => one.configs);
  }
  return results;
}

/** Like {@link describeConfigs} for one resource, but throws its error. */
export async function describeConfig(
  transport: AdminTransport,
  type: ConfigType,
  name: string,
  options?: DescribeConfigsOptions,
): Promise<readonly ConfigEntry[]> {
  return valueAt(await describeConfigs(transport, type, [name], options), name);
}

/** Applies the same changes to each resource. A null value resets a setting to its default. */
export async function alterConfigs(
  transport: AdminTransport,
  type: ConfigType,
  names: readonly string[],
  changes: readonly (readonly [name: string, value: string | null])[],
  { validateOnly = false }: Pick<ChangeOptions, 'validateOnly'> = {},
): Promise<Errors<string>> {
  const configs = changes.map(([name, value]) => ({
    name,
    configOperation: value === null ? operations.delete : operations.set,
    value,
  }));
  const results = new ResultCollector<string, true>();
  for (const [target, some] of requestsFor(type, names)) {
    const resources = some.map((resourceName) => ({ resourceType: configTypes[type], resourceName, configs }));
    const { responses } = await transport.call(target, apis.incrementalAlterConfigs, { resources, validateOnly });
    const entries = indexBy(responses, ({ resourceName }) => resourceName);
    for (const name of some)
      results.add(name, entries.get(name), `cannot change the settings of ${label(type, name)}`, () => true);
  }
  return results.errors;
}

/**
 * Brokers accept the reset of a setting that does not exist, so a misspelled name would leave the intended setting in force.
 *
 * @throws ClientError for such a reset of a topic or group. Brokers do not list all of their cluster-wide settings.
 */
export async function requireKnownResets(
  transport: AdminTransport,
  type: ConfigType,
  name: string,
  changes: readonly (readonly [name: string, value: string | null])[],
): Promise<void> {
  const resets = changes.filter(([, value]) => value === null).map(([key]) => key);
  if (resets.length === 0 || (type !== 'topic' && type !== 'group')) return;
  // Brokers list some settings only by name. If the settings cannot be read, the change reports why.
  const known = (await describeConfigs(transport, type, [name], { keys: resets })).values.get(name);
  const unknown = resets.find((key) => known?.every((config) => config.name !== key));
  if (unknown === undefined) return;
  const what = `cannot change the settings of ${label(type, name)}`;
  throw protocolError(what, errorCodes.INVALID_CONFIG, `there is no setting ${unknown}`);
}

/** Only a broker itself knows its settings. */
function requestsFor(type: ConfigType, names: readonly string[]): readonly (readonly [Target, readonly string[]])[] {
  const unique = [...new Set(names)];
  if (type === 'broker' || type === 'brokerLogger')
    return unique.map((name) => [name === '' ? 'any' : { broker: Number(name) }, [name]]);
  return Array.from(inBatches(unique, resourcesPerRequest), (some) => ['any', some]);
}

function label(type: ConfigType, name: string): string {
  if (type === 'broker' || type === 'brokerLogger') return name === '' ? 'the brokers' : `broker ${name}`;
  return `the ${type === 'clientMetrics' ? 'subscription' : type} ${name}`;
}
