import type { CliContext } from '@streambus/cli';
import { type Disk, DiskError } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import {
  aclProtection,
  ConfigError,
  type EffectiveConfig,
  findLostProtections,
  parseSetting,
} from '@streambus/settings';
import { readIdentity } from './stored-data.ts';

type Ports = Pick<CliContext, 'clock' | 'disk'>;

/**
 * Refuses the mistakes in a configuration file that are harmful only with certain data directories.
 *
 * @param subdirectory - the path of the first broker's data within `data.dir`
 * @throws ConfigError
 */
export async function refuseUnsafeStart(effective: EffectiveConfig, ports: Ports, subdirectory = ''): Promise<void> {
  const { config, emptyFile, likelyValues } = effective;
  if (config.storage === 'memory' || (emptyFile === undefined && likelyValues.length === 0)) return;
  const directory = config.dataDir + subdirectory;
  const identity = await readIdentity(ports.disk, directory);
  if (identity === undefined) return refuseNewCluster(effective, ports.disk, subdirectory);
  if (emptyFile === undefined) return;
  const recorded = identity.lastStart?.protections;
  const lost = findLostProtections(recorded ?? [aclProtection], config);
  // Up to 0.3.0, a start left no record. But only a broker with an authorizer accepts ACLs.
  if (lost.length === 0 || (recorded === undefined && !(await hasAcls(directory, ports)))) return;
  const evidence = recorded === undefined ? `${directory} contains` : `the last start of ${directory} had`;
  throw new ConfigError({
    code: 'CONFIG_BAD_FILE',
    message: `the configuration file ${emptyFile} has no settings, which would turn off security that ${evidence}: ${lost.join(', ')}; allowed: the earlier file, or one with authorizer.class.name=none to run without security`,
  });
}

/** A broker that misses its data or its peers would serve an empty cluster at the address of the real one. */
async function refuseNewCluster(
  { config, likelyValues }: EffectiveConfig,
  disk: Disk,
  subdirectory: string,
): Promise<void> {
  const isAlone = config.peers === undefined && config.join === undefined;
  for (const { origin, key, text } of likelyValues) {
    const value = parseSetting(key, text);
    const namesOthers =
      key === 'join' ? value !== undefined : key === 'peers' && Array.isArray(value) && value.length > 1;
    const namesData = key === 'data.dir' && (await readIdentity(disk, text + subdirectory)) !== undefined;
    if (!namesData && !(namesOthers && isAlone)) continue;
    const harm = namesData
      ? `start empty in ${config.dataDir}, although ${text} has data`
      : 'found a cluster of its own';
    throw new ConfigError({
      code: 'CONFIG_UNKNOWN_KEY',
      message: `${origin} is not a configuration key, and without it the broker would ${harm}; allowed: ${key}=${text}, or a file without that line`,
    });
  }
}

async function hasAcls(directory: string, { disk, clock }: Ports): Promise<boolean> {
  const { countStoredAcls } = await import('@streambus/cluster/recovery');
  try {
    return (await countStoredAcls(directory, { disk, clock, random: nodeRandom })) > 0;
  } catch (thrown) {
    // A broker is running there, so no other one can start.
    if (thrown instanceof DiskError && thrown.code === 'DISK_LOCKED') return false;
    throw thrown;
  }
}
