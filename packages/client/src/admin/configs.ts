import { apis } from '@streambus/kafka';
import type { ClusterLink, Target } from '../cluster/cluster-link.ts';
import { protocolError } from '../errors/protocol-error.ts';

/** A resource that has settings. */
export type ConfigResource = { readonly topic: string } | { readonly broker: number } | { readonly group: string };

/** Settings to change. */
export type ConfigChanges = Readonly<Record<string, string | number | boolean | undefined>>;

/** A setting. */
export interface ConfigValue {
  /** Null for secrets. */
  readonly value: string | null;
  /** Whether it was set for this resource. */
  readonly isSet: boolean;
  readonly isReadOnly: boolean;
}

const types = { topic: 2, broker: 4, group: 32 } as const;
/** The DescribeConfigs sources which mean that a value is set on the resource itself. */
const ownSources: ReadonlySet<number> = new Set([1, 2, 8]);
const operations = { set: 0, delete: 1 } as const;

export async function describeConfig(
  link: ClusterLink,
  resource: ConfigResource,
): Promise<ReadonlyMap<string, ConfigValue>> {
  const { type, name, target, what } = resourceOf(resource);
  const request = { resources: [{ resourceType: type, resourceName: name, configurationKeys: null }] };
  return link.retry(`read the settings of ${what}`, async () => {
    const { results } = await link.call(target, apis.describeConfigs, request);
    const [found] = results;
    if (found === undefined || found.errorCode !== 0)
      throw protocolError(`cannot read the settings of ${what}`, found?.errorCode ?? -1, found?.errorMessage);
    return new Map(
      found.configs.map((config) => [
        config.name,
        { value: config.value, isSet: ownSources.has(config.configSource), isReadOnly: config.readOnly },
      ]),
    );
  });
}

export async function changeConfig(link: ClusterLink, resource: ConfigResource, changes: ConfigChanges): Promise<void> {
  const { type, name, target, what } = resourceOf(resource);
  const configs = Object.entries(changes).map(([key, value]) => ({
    name: key,
    configOperation: value === undefined ? operations.delete : operations.set,
    value: toConfigText(value),
  }));
  const request = { resources: [{ resourceType: type, resourceName: name, configs }], validateOnly: false };
  await link.retry(`change the settings of ${what}`, async () => {
    const { responses } = await link.call(target, apis.incrementalAlterConfigs, request);
    for (const { errorCode, errorMessage } of responses) {
      if (errorCode !== 0) throw protocolError(`cannot change the settings of ${what}`, errorCode, errorMessage);
    }
  });
}

/** Converts a value to its string form in the protocol, or to null if it is unset. */
export function toConfigText(value: ConfigChanges[string]): string | null {
  return value === undefined ? null : String(value);
}

function resourceOf(resource: ConfigResource): {
  readonly type: number;
  readonly name: string;
  readonly target: Target;
  readonly what: string;
} {
  if ('topic' in resource)
    return { type: types.topic, name: resource.topic, target: 'any', what: `the topic ${resource.topic}` };
  if ('group' in resource)
    return { type: types.group, name: resource.group, target: 'any', what: `the group ${resource.group}` };
  const { broker } = resource;
  return { type: types.broker, name: String(broker), target: { broker }, what: `broker ${broker}` };
}
