import { describeKnownBrokers } from '@streambus/broker-api';
import { expect, it, vi } from 'vitest';
import { CliError } from '../../base/errors.ts';
import { findRemainingAccess } from './remaining-access.ts';

it('names the brokers that are out of contact, and says that schedules could not be read', async () => {
  const brokers = ['active', 'draining', 'fenced', 'unreachable'].map((status, brokerId) => ({ brokerId, status }));
  const call = vi.fn().mockImplementation(async (_, api) => {
    if (api === describeKnownBrokers) return { brokers };
    throw new CliError('CLI_FAILED', 'the schedules are being loaded');
  });
  expect(await findRemainingAccess({ call, user: 'admin' }, ['ann'])).toEqual([
    [expect.stringContaining('reached broker 2, broker 3;'), 'SB_REVOCATION_PENDING'],
    [expect.stringContaining('could not be read'), 'SB_SCHEDULE_OWNER'],
  ]);
});

it('has no warning for a broker that is not StreamBus', async () => {
  const call = vi.fn().mockRejectedValue(new CliError('CLI_FAILED', 'the broker does not know this request'));
  expect(await findRemainingAccess({ call, user: 'admin' }, ['ann'])).toEqual([]);
});
