import type { Quorum } from '@streambus/cluster';
import { type ControllerHandler, notController, transferMetadataLeadership } from '@streambus/cluster';
import { apis, errorCode } from '@streambus/kafka';
import type { Logger } from '@streambus/runtime';
import { clusterErrorName } from '../responses/cluster-errors.ts';

/** Removes a broker from the cluster (KIP-746); if it runs, its process ends. */
export function unregisterBrokerHandler(
  dependencies: Pick<Quorum, 'node' | 'store' | 'membership'> & { readonly logger: Logger },
): ControllerHandler<typeof apis.unregisterBroker> {
  const { node, membership } = dependencies;
  return {
    api: apis.unregisterBroker,
    operation: () => 'alter',
    async handle({ brokerId }) {
      const { nodeId } = node.status();
      if (brokerId === nodeId) {
        // Another broker must take over as the controller, so that the cluster is not without one.
        await transferMetadataLeadership(dependencies);
        const { leader } = node.status();
        if (leader !== nodeId) throw notController(nodeId, leader);
      }
      await membership.manager.remove(brokerId);
      return { throttleTimeMs: 0, errorCode: errorCode('NONE'), errorMessage: null };
    },
    refuse: (error) => ({
      throttleTimeMs: 0,
      errorCode: errorCode(clusterErrorName(error)),
      errorMessage: error.message,
    }),
  };
}
