import { ShareConsumer } from '@streambus/client';
import { brokers, type Order } from './orders.ts';

const mailers = new ShareConsumer({
  brokers: [brokers],
  groupId: 'mailers',
  topics: ['orders'],
  fromBeginning: true,
});
process.once('SIGTERM', () => mailers.stop());

// Start as many workers as you need, even more than there are partitions: each order goes to one of them.
await mailers.run(
  async (record) => {
    const { item, count } = record.json() as Order;
    console.log(`mailed ${record.key}: your ${count} ${item} will be ready soon`);
  },
  { concurrency: 10 },
);
