import { BrokerError } from '@streambus/broker-api';
import { RaftNodeError } from '@streambus/raft-node';
import { manualPage, toError } from '@streambus/runtime';
import { type BrokerConfig, formatSocketAddress, type PeerAddress } from '@streambus/settings';
import type { FolderIdentity } from '../data-folder/data-folder.ts';

/** The broker whose metadata is lost. */
export interface MetadataOwner {
  readonly config: Pick<BrokerConfig, 'dataDir' | 'nodeId'>;
  readonly identity: Pick<FolderIdentity, 'clusterId'>;
  /** Known addresses of all brokers. */
  readonly peers: readonly PeerAddress[];
}

/**
 * Adds the steps to recover to the error of a node whose metadata is lost, damaged, or older than the state that it acknowledged. Returns other
 * errors unchanged.
 */
export function explainLostMetadata(thrown: unknown, { config, identity, peers }: MetadataOwner): Error {
  const error = toError(thrown);
  const isLost = error instanceof RaftNodeError && lostCodes.includes(error.code);
  if (!isLost) return error;
  const { dataDir, nodeId } = config;
  const loss = `broker ${nodeId} has lost metadata of cluster ${identity.clusterId} in ${dataDir}/raft, and must not vote without it: ${error.message}`;
  const other = peers.find(({ id }) => id !== nodeId);
  const remedy =
    other === undefined
      ? `Restore ${dataDir} from a backup that was made while the broker was stopped, or start a new cluster with an empty data.dir`
      : `To copy everything from the other brokers, run "streambus cluster add ${nodeId} --bootstrap HOST:PORT" with the Kafka address of a running broker, ` +
        `then start broker ${nodeId} with an empty data.dir and --join ${formatSocketAddress(other.address)} instead of --peers. That requires a majority of the brokers; without one, see ${manualPage('troubleshooting')}`;
  return new BrokerError('BROKER_METADATA_LOST', `${loss}. ${remedy}`, { cause: error });
}

const lostCodes: readonly string[] = ['RAFT_NODE_IDENTITY_MISSING', 'RAFT_NODE_STORAGE_DAMAGED'];
