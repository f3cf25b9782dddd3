import type { Broker } from './state.ts';

/**
 * The machine of a broker, named by the id of the first broker on it. A broker without {@link Broker.machine} is that
 * first one.
 */
export function machineOf({ brokerId, machine }: Pick<Broker, 'brokerId' | 'machine'>): number {
  return machine ?? brokerId;
}

/** The number of machines on which these brokers run. */
export function machineCount(brokers: Iterable<Pick<Broker, 'brokerId' | 'machine'>>): number {
  const machines = new Set<number>();
  for (const broker of brokers) machines.add(machineOf(broker));
  return machines.size;
}

/** The first two of these brokers that run on one machine; undefined if there are none. */
export function onOneMachine(
  brokers: { get(brokerId: number): Broker | undefined },
  brokerIds: readonly number[],
): readonly [number, number] | undefined {
  const first = new Map<number, number>();
  for (const brokerId of brokerIds) {
    const machine = brokers.get(brokerId)?.machine ?? brokerId;
    const other = first.get(machine);
    if (other !== undefined) return [other, brokerId];
    first.set(machine, brokerId);
  }
  return undefined;
}
