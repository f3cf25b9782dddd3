import { apis, type DescribeConfigsResponse } from '@streambus/kafka';
import { didYouMean } from '@streambus/settings';
import { CliError } from '../base/errors.ts';
import type { PlannedChange, WantedSetting } from '../options/setting-options.ts';
import { describeError } from './client-error.ts';
import { errorNameOf } from './error-name.ts';
import { describeMissingRight, type NeededRight, refusedAccess } from './missing-right.ts';
import type { CallBroker } from './protocol-call.ts';

/** Types of resources with settings of their own, with a version of DescribeConfigs that every Kafka broker with this type has. */
const configuredTypes = {
  topic: { code: 2, ownSource: 1, describeVersion: 2 },
  group: { code: 32, ownSource: 8, describeVersion: 4 },
} as const;

type ConfiguredType = keyof typeof configuredTypes;

type Config = DescribeConfigsResponse['results'][number]['configs'][number];

const alterVersion = 1;
/** IncrementalAlterConfigs. */
const operations = { set: 0, remove: 1 } as const;

/** Asks for all settings of topics or groups, inherited values included. */
async function describeConfigs(
  call: CallBroker,
  type: ConfiguredType,
  names: readonly string[],
): Promise<DescribeConfigsResponse['results']> {
  const { code, describeVersion } = configuredTypes[type];
  const resources = names.map((resourceName) => ({ resourceType: code, resourceName, configurationKeys: null }));
  return (await call(apis.describeConfigs, { resources, includeSynonyms: true }, describeVersion)).results;
}

/** Returns the settings that each topic or group has of its own; none where the user may not read them. */
export async function readOwnSettings(
  call: CallBroker,
  type: ConfiguredType,
  names: readonly string[],
): Promise<ReadonlyMap<string, Readonly<Record<string, string>>>> {
  const { ownSource } = configuredTypes[type];
  return new Map(
    (await describeConfigs(call, type, names)).map(({ resourceName, configs }) => {
      const own = configs.filter(({ configSource }) => configSource === ownSource);
      return [resourceName, Object.fromEntries(own.map(({ name, value }) => [name, value ?? '']))];
    }),
  );
}

/** Compares the settings in force with those after the change. @throws CliError for a setting that there is not */
export async function planSettings(
  call: CallBroker,
  type: ConfiguredType,
  names: readonly string[],
  changes: readonly WantedSetting[],
): Promise<readonly PlannedChange[]> {
  if (changes.length === 0) return [];
  const present = await describeConfigs(call, type, names);
  const refused = present.find(({ errorCode }) => errorCode !== 0);
  if (refused !== undefined) {
    const right = { operation: 'describeConfigs', type, name: refused.resourceName } as const;
    throw refusal(`cannot read the settings of ${refused.resourceName}`, refused, { user: call.user, right });
  }
  return present.flatMap(({ resourceName: name, configs }) => {
    for (const change of changes) requireSetting(change, configs, name);
    return changes.map(({ key, value }) => {
      const config = configs.find((each) => each.name === key);
      return { name, setting: key, from: config?.value ?? null, to: value ?? inherited(type, config) };
    });
  });
}

/** Brokers accept the removal of a setting that there is not, and refuse its change with a list of all settings. */
function requireSetting({ key, value }: WantedSetting, configs: readonly Config[], name: string): void {
  const known = configs.map((each) => each.name);
  const suggestion = didYouMean(key, known);
  if (known.includes(key) || (value !== null && suggestion === '')) return;
  throw new CliError('CLI_FAILED', `cannot change ${name}: INVALID_CONFIG: there is no setting ${key}${suggestion}`);
}

/** The value that applies without a setting of its own. */
function inherited(type: ConfiguredType, config: Config | undefined): string | null {
  if (config === undefined || config.configSource !== configuredTypes[type].ownSource) return config?.value ?? null;
  return config.synonyms.find(({ source }) => source !== configuredTypes[type].ownSource)?.value ?? null;
}

/**
 * Changes settings of topics or groups, or only checks whether the broker accepts the change.
 *
 * @throws CliError with the first error
 */
export async function alterSettings(
  call: CallBroker,
  type: ConfiguredType,
  names: readonly string[],
  changes: readonly WantedSetting[],
  { validateOnly }: { readonly validateOnly: boolean },
): Promise<void> {
  const configs = changes.map(({ key, value }) => {
    return { name: key, configOperation: value === null ? operations.remove : operations.set, value };
  });
  const resources = names.map((resourceName) => ({
    resourceType: configuredTypes[type].code,
    resourceName,
    configs,
  }));
  const { responses } = await call(apis.incrementalAlterConfigs, { resources, validateOnly }, alterVersion);
  const refused = responses.find(({ errorCode }) => errorCode !== 0);
  if (refused !== undefined) {
    const right = { operation: 'alterConfigs', type, name: refused.resourceName } as const;
    throw refusal(`cannot change ${refused.resourceName}`, refused, { user: call.user, right });
  }
}

/**
 * An error of a response, for one topic or group.
 *
 * @param denial - the user and the permission that the change needs
 */
export function refusal(
  what: string,
  { errorCode, errorMessage }: { readonly errorCode: number; readonly errorMessage: string | null },
  denial: { readonly user: string | undefined; readonly right: NeededRight },
): CliError {
  const denied = refusedAccess(errorCode);
  const reason =
    denied === undefined
      ? describeError(errorNameOf(errorCode), errorMessage ?? '')
      : describeMissingRight(denied, denial.user, denial.right);
  return new CliError('CLI_FAILED', `${what}: ${reason}`);
}
