import { answerRegistry, readSchemas } from '@streambus/broker-api';
import { schemasTopicName } from '@streambus/kafka';
import { reportIfProgrammingError, toError } from '@streambus/runtime';
import type { AccessClient } from '@streambus/security';
import type { HttpClient } from '@streambus/server';
import { definePeerApi, type ServiceDefinition, type ServiceHandle } from '@streambus/service';
import type { RegistryConnection } from './broker/registry-connection.ts';
import type { RegistryService } from './broker/registry-service.ts';
import { schemaBudget } from './broker/schema-budget.ts';
import { findIdleContentChecks, hasSchemaChecks } from './schema-checks/checked-parts.ts';
import type { DecodedRecord, DecodeRequest } from './schemas/decode-messages.ts';

export type RegistryHandle = ServiceHandle<RegistryService>;

/** The schema registry, and the validation of records against its schemas. */
export const registry: ServiceDefinition<RegistryService> = {
  name: 'registry',
  logger: 'requests',
  // The service warns about such topics.
  isNeeded: (state, _config, delta) => findIdleContentChecks(state, delta).length > 0,
  async start(context) {
    const { RegistryService: Service } = await import('./broker/registry-service.ts');
    return new Service(context);
  },
  peerApis: [
    definePeerApi(answerRegistry, ({ forwardedHandler }) => forwardedHandler),
    definePeerApi(readSchemas, ({ readHandler }) => readHandler),
  ],
  budgets: (handle) => [schemaBudget(handle)],
  produce: {
    appliesTo: (configs, config) => hasSchemaChecks(configs) && config.schemaRegistry,
    check: async ({ checks }, topic, batch, client) => (await checks.get()).check(topic, batch, client),
  },
};

/**
 * Serves a client that speaks HTTP on a Kafka listener. @returns a function that closes the connection after the
 * requests in progress
 */
export function serveRegistry(handle: RegistryHandle, client: HttpClient, isEncrypted: boolean): () => void {
  let finish: (() => void) | undefined;
  let isFinishing = false;
  const serve = async (): Promise<void> => {
    const http = await (await handle.load()).http.get();
    finish = http.serve(client, isEncrypted);
    if (isFinishing) finish();
  };
  serve().catch((thrown: unknown) => {
    reportIfProgrammingError(thrown);
    const { logger, stopping } = handle.context;
    if (!stopping.aborted) logger.error({ err: toError(thrown) }, 'cannot load the schema registry');
    client.connection.destroy();
  });
  return () => {
    isFinishing = true;
    finish?.();
  };
}

/**
 * Decodes records for the console, also if the registry is disabled.
 *
 * @param user - users take turns
 * @throws SchemaError at a limit of time or memory
 */
export async function decodeBatch(
  handle: RegistryHandle,
  user: string,
  batch: Uint8Array,
  request: DecodeRequest,
): Promise<readonly DecodedRecord[]> {
  return (await (await handle.load()).pool.get()).run(user, 'decodeBatch', batch, request);
}

/** Opens the registry for a user of the console. Showing records does not start it in a cluster without schemas. */
export function connectRegistry(handle: RegistryHandle, client: AccessClient): RegistryConnection {
  const open = async (): Promise<RegistryConnection> => (await (await handle.load()).registry.get()).connect(client);
  return {
    ask: async (path) => (await open()).ask(path),
    findSchema: async (id, subject) => (await open()).findSchema(id, subject),
    findRecordSchema: async (id, topic) =>
      handle.context.store.state.topics.has(schemasTopicName) ? (await open()).findRecordSchema(id, topic) : undefined,
    encode: async (schema, json, message) => (await open()).encode(schema, json, message),
    createExample: async (schema) => (await open()).createExample(schema),
    compare: async (next, earlier) => (await open()).compare(next, earlier),
  };
}
