import type { ConfigValues } from '../state/state.ts';

/** Whether old records of a topic can be in the remote storage only. */
export function hasRemoteStorage(configs: ConfigValues): boolean {
  return configs.get('remote.storage.enable')?.trim().toLowerCase() === 'true';
}

/**
 * The cluster-wide setting in which brokers record the identity of the backup location. Older versions keep it as an
 * unknown setting.
 */
export const backupIdentitySetting = 'streambus.backup.identity';
