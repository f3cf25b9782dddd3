import type { ErrorName } from '@streambus/kafka';
import { rethrowProgrammingError } from '@streambus/runtime';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'coordinator' | 'store'>;

/**
 * Deletes a group without members, and then its settings. Settings without a group are deleted too, so another attempt
 * completes one that failed in between.
 */
export async function deleteGroup(
  { coordinator, store }: Services,
  name: string,
  signal: AbortSignal,
): Promise<ErrorName> {
  const { error } = await coordinator.deleteGroup(name, { signal });
  if (error !== 'NONE' && error !== 'GROUP_ID_NOT_FOUND') return error;
  try {
    const { resourceConfigs } = await store.read({ barrier: true, signal });
    if (!resourceConfigs.group.has(name)) return error;
    const command = { kind: 'configureResource', resource: 'group', name, changes: [], replace: true } as const;
    return (await store.submit(command)).status === 'applied' ? 'NONE' : 'COORDINATOR_NOT_AVAILABLE';
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    return 'COORDINATOR_NOT_AVAILABLE';
  }
}
