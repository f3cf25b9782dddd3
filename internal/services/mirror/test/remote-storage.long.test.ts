import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { apis } from '@streambus/kafka';
import {
  connectClient,
  createTopic,
  makeDirectory,
  produceValues,
  runCommand,
  useBroker,
} from '@streambus-testing/broker';
import { startBroker } from 'streambus';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';

const source = useBroker();
const unconfirmed = expect.stringContaining('offsets 0 to 0 are only in the remote storage of this cluster');

async function start(dir: string, bucket?: string) {
  const remote = { backupLocation: `file:${bucket}`, backupMaxDelayMs: 1000, remoteLogStorageSystemEnable: true };
  const config = { logRetentionCheckIntervalMs: 100, ...(bucket !== undefined && remote) };
  const broker = await startBroker({ storage: { dir }, config });
  const client = await connectClient(broker.bootstrap);
  return {
    bootstrap: broker.bootstrap,
    mirror: mirrorCalls(client, 'old'),
    async localStartOffset() {
      const topics = [{ name: 'old', partitions: [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp: -4 }] }];
      return (await client.call(apis.listOffsets, 11, { replicaId: -1, topics })).topics[0]?.partitions[0]?.offset;
    },
    async [Symbol.asyncDispose]() {
      await client[Symbol.asyncDispose]();
      await broker.close();
    },
  };
}

it('does not count records as copied that the remote storage of the target cannot serve', async () => {
  using directory = makeDirectory();
  const [data, bucket] = [join(directory.path, 'data'), join(directory.path, 'bucket')];
  mkdirSync(bucket);
  await createTopic(source.client, 'old');
  await produceValues(source.client, 'old', ['only remote']);
  {
    await using target = await start(data, bucket);
    await target.mirror.create(source.broker.bootstrap, 'old');
    await target.mirror.whenMissing();
    const settings = ['--config', 'remote.storage.enable=true', '--config', 'local.retention.ms=1'];
    const altered = await runCommand(['topics', 'alter', 'old', ...settings, '--bootstrap', target.bootstrap]);
    expect(altered).toMatchObject({ code: 0 });
    await expect.poll(target.localStartOffset).toBe(1);
    await target.mirror.whenMissing();

    renameSync(bucket, `${bucket}-unmounted`);
    expect(await target.mirror.missing()).toEqual([unconfirmed]);
    expect(await target.mirror.stop()).toMatchObject({ isStopped: false });
    // An upload that was in flight may have created the directory again. A mount would hide its files.
    rmSync(bucket, { recursive: true, force: true });
    renameSync(`${bucket}-unmounted`, bucket);
  }
  {
    await using withoutStorage = await start(data);
    await withoutStorage.mirror.whenMissing(unconfirmed);
    await withoutStorage.mirror.whenMissing(expect.stringContaining('the last copied batch cannot be compared'));
  }
  await using repaired = await start(data, bucket);
  expect(await repaired.mirror.stop()).toMatchObject({ isStopped: true, missing: [] });
});
