import { schemasTopicName } from '@streambus/kafka';
import { reportIfProgrammingError } from '@streambus/runtime';
import type { Budget, ServiceHandle } from '@streambus/service';
import type { RegistryService } from './registry-service.ts';

/** The state takes less than this many times the size of its records. */
const maxMemoryPerLogByte = 16;

/**
 * The budget of schemas. The registry is loaded at its first use, so a restart would hide a full one: the leader of
 * `_schemas` loads it if the topic is large enough to fill the budget.
 */
export function schemaBudget(handle: ServiceHandle<RegistryService>): Budget {
  const { context, running } = handle;
  const limit = context.budgets.schemaBytes;
  const logBytes = context.config.schemaRegistry ? (context.leading(schemasTopicName, 0)?.sizeBytes ?? 0) : 0;
  const mayBeFull = logBytes * maxMemoryPerLogByte > limit;
  const { used, largestUser = () => undefined } = running?.registry.current?.measure() ?? {};
  // A failure leaves the budget unmeasured, which has an alert. The next call tries again.
  if (used === undefined && mayBeFull) loadRegistry(handle).catch(reportIfProgrammingError);
  return {
    name: 'schemas',
    unit: 'bytes',
    limit,
    remedy: 'delete subjects or versions permanently, or raise memory.max.bytes',
    userType: 'subject',
    used: used ?? (mayBeFull ? undefined : 0),
    largestUser,
  };
}

async function loadRegistry(handle: ServiceHandle<RegistryService>): Promise<void> {
  const registry = await (await handle.load()).registry.get();
  await registry.catchUp();
}
