import { connect, ShareConsumer } from '../clients/streambus-package.ts';
import type { JobData, WorkQueue } from './contender.ts';

export const partitions = 6;

/** Creates a topic whose records `ShareConsumer`s process one at a time. */
export async function openShareGroup(
  bootstrap: string,
  topic: string,
  { retrySeconds, isDelaying }: { readonly retrySeconds: number; readonly isDelaying: boolean },
): Promise<WorkQueue> {
  const cluster = connect(bootstrap);
  await cluster.admin.createTopic(topic, { partitions, config: isDelaying ? { 'streambus.delay.enable': true } : {} });
  const onError = (error: Error): void => {
    if (!error.message.includes('the first attempt fails')) console.error(error);
  };
  return {
    add(data, { delayMs }) {
      const headers = delayMs === undefined ? {} : { 'streambus.deliver-at': String(Date.now() + delayMs) };
      return cluster.send(topic, { value: JSON.stringify(data), partition: data.index % partitions, headers });
    },
    async work(concurrency, handler) {
      if (concurrency !== 1) throw new Error('a ShareConsumer processes one record at a time');
      const options = { brokers: bootstrap.split(','), groupId: topic, topics: [topic], fromBeginning: true };
      const worker = new ShareConsumer({ ...options, retryDelayMs: retrySeconds * 1000, onError });
      const running = worker.run((record) => handler(JSON.parse(record.text()) as JobData));
      return () => Promise.all([worker.stop(), running]);
    },
    [Symbol.asyncDispose]: () => cluster.close(),
  };
}
