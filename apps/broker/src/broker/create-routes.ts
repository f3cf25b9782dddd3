import type { PeerHandler } from '@streambus/broker-api';
import { progressHandler, type Quorum, RequestForwarder } from '@streambus/cluster';
import { shareStatePeerHandler } from '@streambus/coordination';
import {
  createControllerHandlers,
  createHandlers,
  describeKnownBrokersHandler,
  manageUpgradeHandler,
  produceForBroker,
  transactionPeerHandlers,
} from '@streambus/handlers';
import {
  type CertificateMeters,
  describeHealthHandler,
  forecastRetentionHandler,
  outlookHandlers,
} from '@streambus/monitoring';
import type { Handler } from '@streambus/server';
import type { ServiceHost } from '@streambus/service';
import type { Kernel } from './start-kernel.ts';

export interface Routes {
  readonly clients: readonly Handler[];
  readonly peers: readonly PeerHandler[];
}

/** Collects the request handlers of the kernel and of all services. */
export function createRoutes(
  kernel: Kernel,
  quorum: Quorum,
  host: ServiceHost,
  certificates: CertificateMeters,
): Routes {
  const { authorizer, clock, config, loggers, peers } = kernel;
  const forwarder = new RequestForwarder(
    { ...quorum, nodeId: config.nodeId, peers, authorizer },
    createControllerHandlers({ ...quorum, clock, logger: loggers.root, plannedMoves: kernel.plannedMoves }),
  );
  const clusterHandlers = [
    describeKnownBrokersHandler({ quorum, authorizer }),
    describeHealthHandler(kernel, quorum.node),
    ...outlookHandlers(kernel, certificates),
    manageUpgradeHandler(quorum, kernel, loggers.controller),
    ...forwarder.handlers,
  ] as readonly Handler[];
  return {
    clients: createHandlers(kernel, clusterHandlers, host),
    peers: [
      ...forwarder.peerHandlers,
      ...kernel.replicaHandlers,
      progressHandler(quorum.node) as PeerHandler,
      ...(kernel.disks === undefined ? [] : [kernel.disks.peerHandler as PeerHandler]),
      ...(kernel.peerHealth === undefined ? [] : [kernel.peerHealth.peerHandler as PeerHandler]),
      ...(kernel.contacts === undefined ? [] : [kernel.contacts.peerHandler as PeerHandler]),
      forecastRetentionHandler(kernel) as PeerHandler,
      ...transactionPeerHandlers(kernel),
      shareStatePeerHandler(kernel) as PeerHandler,
      kernel.groupHandover.peerHandler as PeerHandler,
      produceForBroker({ ...kernel, hooks: host.hooks }) as unknown as PeerHandler,
      ...host.peerHandlers,
    ],
  };
}
