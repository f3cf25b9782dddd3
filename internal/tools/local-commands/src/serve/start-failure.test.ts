import { BrokerError } from '@streambus/broker-api';
import { DiskError } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { makeBrokerConfig } from '@streambus/settings';
import { expect, it } from 'vitest';
import { explainStartFailure } from './start-failure.ts';

const config = makeBrokerConfig({ dataDir: '/data' });
const explain = (error: Error): Promise<string> => explainStartFailure(error, config, nodeClock);

it('names the data directory and what to do when the disk refuses, wherever that was noticed', async () => {
  const cause = new DiskError('DISK_FULL', 'write /data/raft/log: ENOSPC');
  const message =
    'data.dir is /data, and the disk is full; free space, or move the directory to a larger disk (write /data/raft/log: ENOSPC)';
  expect(await explain(cause)).toBe(message);
  expect(await explain(new BrokerError('BROKER_STOPPING', cause.message, { cause }))).toBe(message);
  expect(await explain(new DiskError('DISK_DENIED', 'EACCES'))).toContain('change the owner of the directory');
});

it('leaves other errors as they are', async () => {
  expect(await explain(new DiskError('DISK_LOCKED', 'the directory /data is in use by process 7'))).toBe(
    'the directory /data is in use by process 7',
  );
});
