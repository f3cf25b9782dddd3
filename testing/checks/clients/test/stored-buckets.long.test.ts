import { makeTemporaryDirectory, runProgram } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import { type Contents, readContents } from '../src/data-directories/contents.ts';
import { settingsFor } from '../src/data-directories/samples.ts';
import { untilSettled } from '../src/data-directories/settled.ts';
import { bucketSettings, listStoredBuckets, unpackBucket } from '../src/data-directories/stored-buckets.ts';
import { binary, startStoredBrokers } from './support/stored-brokers.ts';

async function contentsOf(dataDir: string, settings: readonly string[]): Promise<Contents> {
  await using started = await startStoredBrokers([dataDir], settings);
  await untilSettled(started.ports);
  return await readContents(started.ports);
}

it.each(listStoredBuckets())('the bucket of $name has all that its cluster had', async (bucket) => {
  await using directory = await makeTemporaryDirectory();
  await unpackBucket(bucket, directory.path);
  const dataDir = `${directory.path}/restored`;
  const from = ['restore', '--from', `file:${directory.path}/bucket`, '--data-dir', dataDir];
  const { code, stdout } = await runProgram(process.execPath, [binary, ...from]);
  expect(code).toBe(0);
  // The bucket of the first version has a lower metadata level than this one supports.
  if (bucket.name === 'version-1') expect(String(stdout)).toContain('add --upgrade-auto-finalize false');
  expect(await contentsOf(dataDir, settingsFor(dataDir))).toEqual(bucket.contents);
});

it.each(listStoredBuckets())('the broker of $name reads its old records from its bucket', async (bucket) => {
  await using directory = await makeTemporaryDirectory();
  await unpackBucket(bucket, directory.path);
  for (const _start of ['first', 'second']) {
    const contents = await contentsOf(`${directory.path}/broker-1`, bucketSettings(directory.path));
    expect(contents).toEqual(bucket.contents);
  }
});
