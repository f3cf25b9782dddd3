import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { findUnusableQueues } from './unusable-queues.ts';

it.each([
  [15, 'KAFKA_STORAGE_ERROR', ['mails']],
  [18, 'KAFKA_STORAGE_ERROR', ['mails']],
  [18, 'NONE', []],
  [19, 'KAFKA_STORAGE_ERROR', []],
] as const)('at level %i, a queue that responds with %s adds %j to what is missing', async (level, error, names) => {
  const partitions = [
    { errorCode: 0, partitionIndex: 0, leaderId: 1, replicaNodes: [1], isrNodes: [1], offlineReplicas: [] },
  ];
  const flags = { isQueue: true, hasJobFeatures: level >= 16, hasJobControl: level >= 19 };
  const metadata = { brokers: [], errorCode: 0, topics: [{ errorCode: 0, name: 'mails', partitions, ...flags }] };
  const call = async (_target: unknown, api: object) =>
    api === apis.metadata ? metadata : { errorCode: errorCodes[error], counts: [] };
  expect(await findUnusableQueues({ call } as never, {} as never, ['mails'])).toEqual(names);
});
