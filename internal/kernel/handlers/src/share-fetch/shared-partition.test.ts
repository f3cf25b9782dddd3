import { BrokerError } from '@streambus/broker-api';
import { expect, it } from 'vitest';
import { shareErrorName } from './shared-partition.ts';

it('sends the members of a share group to the next leader when the broker stops', () => {
  expect(shareErrorName(new BrokerError('BROKER_STOPPING', 'the broker is stopping'))).toBe('NOT_LEADER_OR_FOLLOWER');
  expect(shareErrorName(new Error('unexpected'))).toBe('UNKNOWN_SERVER_ERROR');
});
