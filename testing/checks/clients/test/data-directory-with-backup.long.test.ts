import { connect } from '@streambus/client';
import { makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it } from 'vitest';
import {
  expectQueue,
  expectReports,
  expectVersion7,
  expectVersion10,
  expectVersion12,
  expectVersion13,
  openSample,
  restoreSample,
  valuesOf,
} from './support/backup-samples.ts';

it('version-7 opens whole: three killed brokers with journals, remote storage, schemas and delayed records', async () => {
  await using directory = await makeTemporaryDirectory();
  await using brokers = await openSample('version-7', directory.path);
  await expectVersion7(brokers);
});

const withQueue = ['version-8', 'version-9', 'version-11'] as const;

it.for(withQueue)('%s opens whole, with its queue and the records that only its journals have', async (version) => {
  await using directory = await makeTemporaryDirectory();
  await using brokers = await openSample(version, directory.path);
  await using cluster = connect(brokers.bootstrap);
  await expectVersion7(brokers);
  await expectQueue(cluster);
  if (version === 'version-11') await expectReports(cluster);
  expect(await valuesOf(cluster, 'journal-only')).toEqual(['one', 'two', 'three']);
});

// The brokers were killed before they had backed up `journal-only`.
it.for(withQueue)('the backup of %s restores whole', async (version) => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await restoreSample(version, directory.path);
  await using cluster = connect(broker.bootstrap);
  await expectVersion7(broker);
  await expectQueue(cluster);
  if (version === 'version-11') await expectReports(cluster);
});

const withJobFeatures = [
  ['version-10', expectVersion10],
  ['version-12', expectVersion12],
  ['version-13', expectVersion13],
] as const;

it.for(withJobFeatures)('%s opens whole, with the job features of its level', async ([version, expectContents]) => {
  await using directory = await makeTemporaryDirectory();
  await using brokers = await openSample(version, directory.path);
  await using cluster = connect(brokers.bootstrap);
  await expectContents(cluster);
  expect(await valuesOf(cluster, 'journal-only')).toEqual(['one', 'two', 'three']);
});

it.for(withJobFeatures)('the backup of %s restores whole', async ([version, expectContents]) => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await restoreSample(version, directory.path);
  await using cluster = connect(broker.bootstrap);
  await expectContents(cluster);
});
