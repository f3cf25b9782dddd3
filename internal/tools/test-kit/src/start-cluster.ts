import { randomUuid } from '@streambus/runtime';
import { createNodeNetwork, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createTemporaryDirectory, maxLocalBrokers, startReaper } from '@streambus/supervisor';
import { readClusterOptions } from './cluster/cluster-options.ts';
import { reserveAddresses } from './cluster/free-addresses.ts';
import { ProcessCluster } from './cluster/process-cluster.ts';
import type { RunningCluster, StartClusterOptions } from './cluster/running-cluster.ts';
import { checkSettingNames } from './options/start-options.ts';

export type { RunningCluster, StartClusterOptions } from './cluster/running-cluster.ts';

/** Settings of a broker that the cluster chooses. */
const taken = [
  'nodeId',
  'clusterId',
  'peers',
  'join',
  'peerListen',
  'peerAdvertise',
  'peerTls',
  'kafkaListen',
  'kafkaAdvertise',
  'listeners',
  'advertisedListeners',
  'storage',
  'dataDir',
  'processes',
] as const;

/**
 * Implements `startCluster` of the `streambus` package, which documents it.
 *
 * @param script - runs one broker, whose faults this process controls
 */
export async function startTestCluster(given: StartClusterOptions, script: string): Promise<RunningCluster> {
  const options = readClusterOptions(given);
  checkSettingNames('startCluster', options.config, taken);
  const { brokers, storage } = options;
  if (!Number.isInteger(brokers) || brokers < 1 || brokers > maxLocalBrokers) {
    throw new RangeError(`brokers is ${brokers}; allowed: an integer from 1 to ${maxLocalBrokers}`);
  }
  const network = createNodeNetwork();
  const directory = storage === 'temp' ? await createTemporaryDirectory() : undefined;
  const cluster = new ProcessCluster({
    script,
    options,
    directory,
    reaper: directory?.reaper ?? startReaper(),
    dataDir: storage === 'temp' ? (directory?.path ?? '') : storage.dir,
    clusterId: randomUuid(nodeRandom),
    addresses: await reserveAddresses(brokers),
    network,
    clock: nodeClock,
  });
  try {
    await cluster.start();
    return cluster;
  } catch (thrown) {
    await cluster.close();
    throw thrown;
  }
}
