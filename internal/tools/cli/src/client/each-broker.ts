import { manageBrokers } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import { formatSocketAddress } from '@streambus/settings';
import type { ClientConnection } from './connection.ts';
import { type CallBroker, createBrokerCalls } from './protocol-call.ts';

/** A connection to one broker only. */
export interface BrokerCall {
  readonly brokerId: number;
  readonly call: CallBroker;
}

/**
 * Connects to each broker, for requests that only the broker itself can answer.
 *
 * @param only - one broker; undefined: all running brokers
 */
export async function callsToEach(
  call: CallBroker,
  connection: ClientConnection,
  only: number | undefined,
): Promise<readonly BrokerCall[]> {
  const { brokers } = await call(manageBrokers, { action: 'describe' }, 0);
  // The registered address may be of another listener than that of this connection.
  const { brokers: reachable } = await call(apis.metadata, { topics: [] });
  return brokers
    .filter(({ brokerId, status }) => status !== 'fenced' && status !== 'vacant' && (only ?? brokerId) === brokerId)
    .map(({ brokerId, ...registered }) => {
      const { host, port } = reachable.find(({ nodeId }) => nodeId === brokerId) ?? registered;
      const bootstrapBrokers = [formatSocketAddress({ host, port })];
      const what = `cannot query broker ${brokerId}`;
      return { brokerId, call: createBrokerCalls({ ...connection, bootstrapBrokers }, what) };
    });
}
