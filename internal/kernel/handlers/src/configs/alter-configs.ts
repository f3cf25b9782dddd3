import { apis, type ErrorName, errorCode, type IncrementalAlterConfigsRequest } from '@streambus/kafka';
import { type ConfigChange, MetadataError } from '@streambus/metadata';
import { toError } from '@streambus/runtime';
import type { Handler, RequestContext } from '@streambus/server';
import { mapElements } from '../responses/map-elements.ts';
import { metadataErrorName } from '../responses/metadata-errors.ts';
import { alterBrokerConfigs } from './broker-configs.ts';
import { alterClientMetrics } from './client-metrics-configs.ts';
import { resourceType, resourceTypes } from './config-codes.ts';
import { configRefusal, deadLetterRefusal } from './config-permissions.ts';
import type { AlteredResource, AlterResource, ConfigChanges, ConfigServices, Resource } from './config-resource.ts';
import { alterGroupConfigs } from './group-configs.ts';
import { alterLoggerConfigs } from './logger-configs.ts';
import { alterTopicConfigs } from './topic-configs.ts';

type IncrementalChange = IncrementalAlterConfigsRequest['resources'][number]['configs'][number];

const alterers: ReadonlyMap<number, AlterResource> = new Map([
  [resourceType.topic, alterTopicConfigs],
  [resourceType.broker, alterBrokerConfigs],
  [resourceType.brokerLogger, alterLoggerConfigs],
  [resourceType.clientMetrics, alterClientMetrics],
  [resourceType.group, alterGroupConfigs],
]);

/**
 * The server sends no more messages than this. Each may list all settings, so those of a large request would fill the
 * heap before the server leaves them out.
 */
const maxMessagesCharacters = 2 ** 20;

/** Replaces all settings of a resource; settings that are not named return to their defaults. */
export function alterConfigsHandler(services: ConfigServices): Handler<typeof apis.alterConfigs> {
  return {
    api: apis.alterConfigs,
    handle: (request, context) =>
      alterAll(services, context, request, ({ configs }) => {
        requireClearChanges(configs);
        const changes = configs.map(({ name, value }) => configChange({ name, value, configOperation: 0 }));
        return { replace: true, changes };
      }),
  };
}

/** Changes single settings of a resource (KIP-339). */
export function incrementalAlterConfigsHandler(services: ConfigServices): Handler<typeof apis.incrementalAlterConfigs> {
  return {
    api: apis.incrementalAlterConfigs,
    handle: (request, context) =>
      alterAll(services, context, request, ({ configs }) => {
        requireClearChanges(configs);
        return { replace: false, changes: configs.map(configChange) };
      }),
  };
}

/** Responds once this broker's partitions use the new settings, so that the client's next request sees them. */
async function alterAll<Item extends Resource>(
  services: ConfigServices,
  context: RequestContext,
  { resources, validateOnly }: { readonly resources: readonly Item[]; readonly validateOnly: boolean },
  changesOf: (resource: Item) => ConfigChanges,
): Promise<{ readonly throttleTimeMs: number; readonly responses: AlteredResource[] }> {
  const repeated = repeatedResources(resources);
  let characters = 0;
  const responses = await mapElements(services.clock, resources, async (resource) => {
    const altered = await alter(services, context, resource, repeated, validateOnly, () => changesOf(resource));
    const isKept = characters < maxMessagesCharacters;
    characters += altered.errorMessage?.length ?? 0;
    return isKept ? altered : { ...altered, errorMessage: null };
  });
  await services.partitions.opened([]);
  return { throttleTimeMs: 0, responses };
}

const operations = ['set', 'delete', 'append', 'subtract'] as const;

/** An operation code that is not in the protocol. */
class UnknownOperation extends Error {}

/** Kafka checks for these errors first. @throws MetadataError */
function requireClearChanges(
  configs: readonly (Omit<IncrementalChange, 'configOperation'> & { configOperation?: number })[],
): void {
  const [twice] = repeatedIn(configs.map(({ name }) => name));
  if (twice !== undefined) throw new MetadataError('INVALID_REQUEST', `${twice} is named twice`);
  for (const { name, value, configOperation = 0 } of configs) {
    if (value !== null || operations[configOperation] === 'delete') continue;
    throw new MetadataError('INVALID_REQUEST', `${name} has no value`);
  }
}

function configChange({ name: key, configOperation, value }: IncrementalChange): ConfigChange {
  const operation = operations[configOperation];
  if (operation === undefined) {
    throw new UnknownOperation(
      `operation on ${key} is ${configOperation}; it must be 0 (set), 1 (delete), 2 (append) or 3 (subtract)`,
    );
  }
  return operation === 'delete' ? { operation, key } : { operation, key, value: value ?? '' };
}

/** Returns the names that occur more than once, which makes their value ambiguous. */
function repeatedIn(names: readonly string[]): ReadonlySet<string> {
  const seen = new Set<string>();
  return new Set(names.filter((name) => seen.size === seen.add(name).size));
}

function repeatedResources(resources: readonly Resource[]): ReadonlySet<string> {
  return repeatedIn(resources.map(nameOf));
}

function nameOf({ resourceType: type, resourceName }: Resource): string {
  return `${type} ${resourceName}`;
}

async function alter(
  services: ConfigServices,
  context: RequestContext,
  resource: Resource,
  repeated: ReadonlySet<string>,
  validateOnly: boolean,
  changesOf: () => ConfigChanges,
): Promise<AlteredResource> {
  try {
    if (repeated.has(nameOf(resource))) {
      throw new MetadataError('INVALID_REQUEST', `resource ${resource.resourceName} is named twice`);
    }
    const refusal = configRefusal(services, context, resource, 'alterConfigs');
    if (refusal !== undefined) return resourceResponse(resource, refusal.error, refusal.message);
    const alterResource = alterers.get(resource.resourceType);
    if (alterResource === undefined) {
      throw new MetadataError(
        'INVALID_REQUEST',
        `resource type ${resource.resourceType} has no settings; it must be one of ${resourceTypes}`,
      );
    }
    const changes = changesOf();
    const denied = deadLetterRefusal(services, context, resource, changes);
    if (denied !== undefined) return resourceResponse(resource, denied.error, denied.message);
    await alterResource(services, resource, changes, validateOnly);
    return resourceResponse(resource, 'NONE', null);
  } catch (thrown) {
    const error = toError(thrown);
    if (error instanceof UnknownOperation) {
      // In Kafka, brokers check their own settings, and the controller all others.
      const isOwn =
        resource.resourceType === resourceType.broker || resource.resourceType === resourceType.brokerLogger;
      return resourceResponse(resource, isOwn ? 'INVALID_REQUEST' : 'UNKNOWN_SERVER_ERROR', error.message);
    }
    if (!(error instanceof MetadataError)) services.logger.error({ err: error }, 'changing settings failed');
    return resourceResponse(resource, metadataErrorName(error), error.message);
  }
}

function resourceResponse(
  { resourceType: type, resourceName }: Resource,
  error: ErrorName,
  errorMessage: string | null,
): AlteredResource {
  return { errorCode: errorCode(error), errorMessage, resourceType: type, resourceName };
}
