import { manageBrokers } from '@streambus/broker-api';
import type { ResponseOf } from '@streambus/kafka';
import { CliError } from '../base/errors.ts';
import type { CallBroker } from './protocol-call.ts';

/** A broker of the cluster. */
export type RegisteredBroker = ResponseOf<typeof manageBrokers>['brokers'][number];

/** Lists the brokers of the cluster. */
export async function describeBrokers(call: CallBroker): Promise<readonly RegisteredBroker[]> {
  try {
    return (await call(manageBrokers, { action: 'describe' })).brokers;
  } catch (thrown) {
    if (!(thrown instanceof CliError)) throw thrown;
    // Brokers of older versions know version 0 only, and have their machines to themselves.
    const { brokers } = await call(manageBrokers, { action: 'describe' }, 0);
    return brokers.map((broker) => ({ ...broker, machine: broker.brokerId }));
  }
}
