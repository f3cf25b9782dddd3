import { type ClusterLink, protocolError, type Target } from '@streambus/client/parts';
import { apis } from '@streambus/kafka';
import { ConfigResourceTypes, ConfigSource } from '../constants/constants.ts';
import { protocolErrorOf } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError } from '../errors/errors.ts';
import type { Admin, ConfigEntries } from './admin-types.ts';
import { checkList, checkMember, checkText, shown } from './check.ts';

interface Resource {
  readonly type: ConfigResourceTypes;
  readonly name: string;
}

/** Requests for a broker's config must go to that broker, because no other broker knows it. */
function targetOf({ type, name }: Resource): Target {
  const isBroker = type === ConfigResourceTypes.BROKER || type === ConfigResourceTypes.BROKER_LOGGER;
  return isBroker ? { broker: Number(name) } : 'any';
}

/** @throws KafkaJSNonRetriableError */
function checkResources<T extends Resource>(resources: readonly T[]): readonly T[] {
  for (const { type, name } of checkList(resources, 'resources', false)) {
    checkMember(type, ConfigResourceTypes, 'resource type');
    checkText(name, 'resource name');
    const target = targetOf({ type, name });
    if (typeof target === 'object' && 'broker' in target && !Number.isInteger(target.broker))
      throw new KafkaJSNonRetriableError(`Invalid resource name ${shown(name)}; the name of a broker is its id`);
  }
  return resources;
}

export async function describeConfigs(
  link: ClusterLink,
  { resources, includeSynonyms = false }: Parameters<Admin['describeConfigs']>[0],
): ReturnType<Admin['describeConfigs']> {
  const answers = await Promise.all(
    checkResources(resources).map(async (resource) => {
      const { type, name, configNames } = resource;
      const question = { resourceType: type, resourceName: name, configurationKeys: configNames ?? null };
      const { results } = await link.retry(`read the settings of ${name}`, () =>
        link.call(targetOf(resource), apis.describeConfigs, { resources: [question], includeSynonyms }),
      );
      return results;
    }),
  );
  const described = answers.flat().map(({ errorCode, errorMessage, resourceType, resourceName, configs }) => {
    if (errorCode !== 0) throw protocolErrorOf(errorCode, errorMessage);
    return {
      errorCode,
      errorMessage: errorMessage ?? '',
      resourceType: resourceType as ConfigResourceTypes,
      resourceName,
      configEntries: configs.map(
        (config): ConfigEntries => ({
          configName: config.name,
          configValue: config.value as string,
          readOnly: config.readOnly,
          isSensitive: config.isSensitive,
          configSource: config.configSource as ConfigSource,
          isDefault: config.isDefault || config.configSource === ConfigSource.DEFAULT_CONFIG,
          configSynonyms: config.synonyms.map(({ name, value, source }) => ({
            configName: name,
            configValue: value as string,
            configSource: source as ConfigSource,
          })),
        }),
      ),
    };
  });
  return { resources: described, throttleTime: 0 };
}

export async function alterConfigs(
  link: ClusterLink,
  { resources, validateOnly = false }: Parameters<Admin['alterConfigs']>[0],
): ReturnType<Admin['alterConfigs']> {
  for (const { configEntries, name } of checkResources(resources))
    for (const entry of checkList(configEntries, `configEntries of ${name}`))
      if (typeof entry?.name !== 'string' || typeof entry?.value !== 'string')
        throw new KafkaJSNonRetriableError(
          `Invalid resource config value: ${shown(entry)}; name and value must be strings`,
        );
  const answers = await Promise.all(
    resources.map(async (resource) => {
      const { type, name, configEntries } = resource;
      const change = { resourceType: type, resourceName: name, configs: configEntries };
      return link.retry(`change the settings of ${name}`, async () => {
        const request = { resources: [change], validateOnly };
        const { responses } = await link.call(targetOf(resource), apis.alterConfigs, request);
        for (const { errorCode, errorMessage } of responses)
          if (errorCode !== 0) throw protocolError(`cannot change the settings of ${name}`, errorCode, errorMessage);
        return responses;
      });
    }),
  );
  return { resources: answers.flat() };
}
