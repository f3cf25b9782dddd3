import type { RequestContext } from '@streambus/server';
import { expect, it } from 'vitest';
import type { BrokerServices } from '../services/services.ts';
import { describeDisksHandler } from './describe-disks.ts';

it('names only the topics that the client may describe', async () => {
  const topics = ['payroll', 'orders'].map((name) => ({ name, sizeBytes: 1 }));
  const services = {
    authorizer: { allows: (_client: object, _operation: string, _type: string, name: string) => name !== 'payroll' },
    disks: { exchange: async () => [{ brokerId: 1, topics }] },
  } as unknown as BrokerServices;
  expect(await describeDisksHandler(services).handle({}, {} as RequestContext)).toMatchObject({
    disks: [{ brokerId: 1, topics: [{ name: 'orders' }] }],
  });
});
