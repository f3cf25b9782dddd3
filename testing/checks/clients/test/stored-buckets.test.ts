import { fileURLToPath } from 'node:url';
import { makeTemporaryFolder, runProgram } from '@streambus-testing/harness';
import { assignmentsLayer, resolveConfig, runBroker, silentLogger } from 'streambus/internal';
import { expect, it } from 'vitest';
import { type Contents, readContents } from '../src/data-folders/contents.ts';
import { settingsFor } from '../src/data-folders/samples.ts';
import { untilSettled } from '../src/data-folders/settled.ts';
import { bucketSettings, listStoredBuckets, unpackBucket } from '../src/data-folders/stored-buckets.ts';

const binary = fileURLToPath(new URL('../../../../apps/broker/bin/streambus.js', import.meta.url));

async function contentsOf(dataDir: string, settings: readonly string[]): Promise<Contents> {
  const listeners = ['kafka.listen=127.0.0.1:0', 'admin.listen=none', `data.dir=${dataDir}`];
  const { config } = resolveConfig([assignmentsLayer([...settings, ...listeners])]);
  const broker = await runBroker(config, { logger: silentLogger });
  try {
    const ports = new Map([[1, broker.kafkaAddress.port]]);
    await untilSettled(ports);
    return await readContents(ports);
  } finally {
    await broker.close();
  }
}

it.each(listStoredBuckets())('the bucket of $name has all that its cluster had', async (bucket) => {
  await using folder = await makeTemporaryFolder();
  await unpackBucket(bucket, folder.path);
  const dataDir = `${folder.path}/restored`;
  const from = ['restore', '--from', `file:${folder.path}/bucket`, '--data-dir', dataDir];
  const { code, stdout } = await runProgram(process.execPath, [binary, ...from]);
  expect(code).toBe(0);
  // The bucket of the first version has a lower metadata level than this one supports.
  if (bucket.name === 'version-1') expect(String(stdout)).toContain('add --upgrade-auto-finalize false');
  expect(await contentsOf(dataDir, settingsFor(dataDir))).toEqual(bucket.contents);
});

it.each(listStoredBuckets())('the broker of $name reads its old records from its bucket', async (bucket) => {
  await using folder = await makeTemporaryFolder();
  await unpackBucket(bucket, folder.path);
  for (const _start of ['first', 'second']) {
    const contents = await contentsOf(`${folder.path}/broker-1`, bucketSettings(folder.path));
    expect(contents).toEqual(bucket.contents);
  }
});
