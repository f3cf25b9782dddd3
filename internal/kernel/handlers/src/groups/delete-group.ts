import type { ErrorName } from '@streambus/kafka';
import { rethrowProgrammingError } from '@streambus/runtime';
import type { BrokerServices } from '../services/services.ts';

type Services = Pick<BrokerServices, 'config' | 'coordinator' | 'logger' | 'store'>;

/** The brokers that have logged the warning, by their stores. */
const warned = new WeakSet<Services['store']>();

/**
 * Deletes a group without members, and then its settings, unless `group.settings.on.delete` keeps them. Settings without
 * a group are deleted too, so another attempt completes one that failed in between.
 */
export async function deleteGroup(
  { config, coordinator, logger, store }: Services,
  name: string,
  signal: AbortSignal,
): Promise<ErrorName> {
  const { error } = await coordinator.deleteGroup(name, { signal });
  if (error !== 'NONE' && error !== 'GROUP_ID_NOT_FOUND') return error;
  if (config.groupSettingsOnDelete === 'keep') return error;
  try {
    const { resourceConfigs } = await store.read({ barrier: true, signal });
    const settings = resourceConfigs.group.get(name);
    if (settings === undefined) return error;
    const command = { kind: 'configureResource', resource: 'group', name, changes: [], replace: true } as const;
    if ((await store.submit(command)).status !== 'applied') return 'COORDINATOR_NOT_AVAILABLE';
    if (config.groupSettingsOnDelete === 'warn' && !warned.has(store)) {
      warned.add(store);
      logger.warn(
        { code: 'SB_GROUP_SETTINGS_DELETED', group: name, settings: Object.fromEntries(settings) },
        'the settings of a group were deleted with it; set group.settings.on.delete to keep or delete',
      );
    }
    return 'NONE';
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    return 'COORDINATOR_NOT_AVAILABLE';
  }
}
