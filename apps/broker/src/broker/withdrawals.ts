import type { PeerHandler, PeerRpc } from '@streambus/broker-api';
import { BrokerError } from '@streambus/broker-api';
import type { Quorum } from '@streambus/cluster';
import { RequestForwarder, transferMetadataLeadership } from '@streambus/cluster';
import { withdrawReplicasHandler } from '@streambus/handlers';
import type { PartitionManager } from '@streambus/partitions';
import { DiskWatchdog, FailingReplicas } from '@streambus/partitions';
import { type Disk, reportIfProgrammingError } from '@streambus/runtime';
import { openAuthorizer } from '@streambus/security';
import type { BrokerPorts } from '@streambus/settings';

export interface WithdrawalDependencies {
  readonly nodeId: number;
  readonly quorum: Pick<Quorum, 'node' | 'store' | 'waitStatus'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly partitions: Pick<PartitionManager, 'failures' | 'open'>;
  readonly ports: Pick<BrokerPorts, 'disk' | 'clock' | 'logger'>;
  readonly dataDir: string;
  /** Size of the write that tests whether the disk has free space again. */
  readonly roomBytes: number;
  /** The disk counts as hung when no operation has completed for this long. */
  readonly diskTimeoutMs: number;
}

/** Moves partitions off a failing disk to other brokers. On the controller, it also serves such requests from peers. */
export interface Withdrawals {
  readonly failing: Pick<FailingReplicas, 'add' | 'stop'>;
  /** Handles requests of other brokers to the controller. */
  readonly peerHandlers: readonly PeerHandler[];
}

export function createWithdrawals(dependencies: WithdrawalDependencies): Withdrawals {
  const { nodeId, quorum, peers, partitions, ports, dataDir, roomBytes, diskTimeoutMs } = dependencies;
  const { store } = quorum;
  const handler = withdrawReplicasHandler({ store, clock: ports.clock });
  const requests = new RequestForwarder({ ...quorum, nodeId, peers, authorizer: openAuthorizer }, [handler]);
  const failing = new FailingReplicas(nodeId, {
    ...ports,
    store,
    replicas: partitions.failures,
    acceptsWrites: () => takesWrites(ports.disk, dataDir, roomBytes),
    async withdraw(topics, signal) {
      const response = await requests.forward(handler, 0, { brokerId: nodeId, topics }, signal);
      if (response.errorCode === 0) return response.topics;
      throw new BrokerError('BROKER_NOT_CONTROLLER', response.errorMessage ?? 'the controller refused', {
        retriable: true,
      });
    },
  });
  let isHandingOver = false;
  const watchdog = new DiskWatchdog(diskTimeoutMs, {
    ...ports,
    onHanging() {
      if (isHandingOver) return;
      isHandingOver = true;
      // The Raft log of this broker is on the same disk, so as the controller it could not commit the withdrawal.
      void transferMetadataLeadership({ ...quorum, logger: ports.logger }).then(() => {
        isHandingOver = false;
        for (const partition of partitions.open()) failing.add(partition);
      });
    },
  });
  return {
    failing: {
      add: (replica) => failing.add(replica),
      async stop() {
        watchdog.stop();
        await failing.stop();
      },
    },
    peerHandlers: requests.peerHandlers,
  };
}

/** Tests whether a directory accepts a write of this size. Checking free space would miss disk quotas. */
async function takesWrites(disk: Disk, dataDirectory: string, bytes: number): Promise<boolean> {
  const path = `${dataDirectory}/room`;
  try {
    const file = await disk.open(path, 'write');
    try {
      // An unlinked file leaves nothing behind, even after a crash.
      await disk.remove(path);
      await file.write([new Uint8Array(bytes)], 0);
      await file.sync();
      return true;
    } finally {
      await file.close();
    }
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    return false;
  }
}
