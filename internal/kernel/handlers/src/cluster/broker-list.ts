import { isPlaceholder, kafkaListener } from '@streambus/cluster';
import { type Broker, type MetadataState, machineOf } from '@streambus/metadata';

/** A broker, in the responses of this project's own APIs. */
export interface ListedBroker {
  readonly brokerId: number;
  readonly status: string;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  readonly leaderCount: number;
  readonly replicaCount: number;
  readonly machine: number;
}

/** Lists the registered brokers. */
export function listBrokers(state: MetadataState): readonly ListedBroker[] {
  return Array.from(state.brokers.values(), (broker: Broker) => {
    const { brokerId, rack = null } = broker;
    const { host = '', port = -1 } = broker.endpoints.find(({ listener }) => listener === kafkaListener) ?? {};
    const { leaderCount = 0, replicaCount = 0 } = state.brokerLoads.get(brokerId) ?? {};
    return {
      brokerId,
      status: isPlaceholder(broker) ? 'vacant' : broker.status,
      host,
      port,
      rack,
      leaderCount,
      replicaCount,
      machine: machineOf(broker),
    };
  });
}
