import type { BrokerConfig } from '@streambus/settings';

/** The machine that a broker registers: undefined for the first broker of a machine, which is known by its own id. */
export function sharedMachineOf({
  nodeId,
  brokerMachine,
}: Pick<BrokerConfig, 'nodeId' | 'brokerMachine'>): number | undefined {
  return brokerMachine === nodeId ? undefined : brokerMachine;
}
