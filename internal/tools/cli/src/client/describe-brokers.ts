import { manageBrokers } from '@streambus/broker-api';
import type { AdminTransport } from '@streambus/client/admin';
import type { ResponseOf } from '@streambus/kafka';
import { fallbackTo } from '@streambus/runtime';
import { CliError } from '../base/errors.ts';
import type { CommandTransport } from './transport.ts';

export type RegisteredBroker = ResponseOf<typeof manageBrokers>['brokers'][number];

/** Lists the brokers of the cluster. */
export async function describeBrokers(transport: AdminTransport): Promise<readonly RegisteredBroker[]> {
  try {
    return (await transport.call('any', manageBrokers, { action: 'describe' })).brokers;
  } catch (thrown) {
    if (!(thrown instanceof CliError)) throw thrown;
    // Older brokers support only version 0, and never share a machine.
    const { brokers } = await transport.call('any', manageBrokers, { action: 'describe' }, { version: 0 });
    return brokers.map((broker) => ({ ...broker, machine: broker.brokerId }));
  }
}

/** The ids of the brokers that serve requests. */
export async function runningBrokers(transport: CommandTransport): Promise<readonly number[]> {
  return (await brokerIds(transport)).running;
}

/** The ids of all registered brokers, by whether they serve requests. */
export async function brokerIds(transport: CommandTransport): Promise<Record<'running' | 'down', readonly number[]>> {
  const { brokers } = await transport.call('any', manageBrokers, { action: 'describe' }, { version: 0 });
  const ids = { running: [] as number[], down: [] as number[] };
  for (const { brokerId, status } of brokers)
    ids[status === 'fenced' || status === 'vacant' ? 'down' : 'running'].push(brokerId);
  return ids;
}

/**
 * Whether a command for all brokers may continue without one, as if it were down. A drain is the remedy for a broker
 * that clients cannot reach. False if the user may not describe the cluster.
 *
 * @param thrown - the failure of a request to that broker
 */
export async function isUnreachableAndDrained(
  transport: AdminTransport,
  id: number,
  thrown: unknown,
): Promise<boolean> {
  // Only a failure to connect has the errors of the addresses as its cause.
  if (!(thrown instanceof CliError && thrown.cause instanceof AggregateError)) return false;
  const brokers = await describeBrokers(transport).catch(fallbackTo([]));
  return brokers.some(
    ({ brokerId, status, leaderCount }) => brokerId === id && status === 'draining' && leaderCount === 0,
  );
}
