import { mkdir, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createRecordingLogger } from '@streambus/runtime/testing';
import { makeBrokerConfig } from '@streambus/settings';
import {
  connectClient,
  createTopic,
  errorName,
  fetchFrom,
  makeDirectory,
  produceValues,
  valuesFrom,
} from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { type RunningBroker, runBroker } from '../src/broker/start.ts';

async function start(dataDir: string, logger = createRecordingLogger()): Promise<RunningBroker> {
  const kafkaListen = { host: '127.0.0.1', port: 0 };
  return runBroker(makeBrokerConfig({ dataDir, kafkaListen, adminListen: undefined }), { logger });
}

it('starts whatever else lies in its data directory, and serves every partition but those that it is in the way of', async () => {
  using temporary = makeDirectory();
  const directory = temporary.path;
  const ids = new Map<string, string>();
  {
    await using broker = await start(directory);
    await using client = await connectClient(broker.bootstrap);
    for (const topic of ['whole', 'file', 'inner']) {
      ids.set(topic, await createTopic(client, topic));
      await produceValues(client, topic, [topic]);
    }
  }
  const whole = join(directory, 'topics/whole', String(ids.get('whole')));
  const levels = [
    directory,
    `${directory}/raft`,
    `${directory}/topics`,
    `${directory}/topics/whole`,
    whole,
    `${whole}/0`,
  ];
  for (const level of levels) {
    await writeFile(join(level, '.DS_Store'), '');
    await writeFile(join(level, 'two\nlines'), '');
    await mkdir(join(level, 'lost+found'));
    await symlink('/nowhere', join(level, 'dangling'));
    await symlink(directory, join(level, 'circle'));
  }
  await rm(join(directory, 'topics/file'), { recursive: true });
  await writeFile(join(directory, 'topics/file'), 'not a directory');
  const inner = join(directory, 'topics/inner', String(ids.get('inner')), '0');
  await rm(inner, { recursive: true });
  await writeFile(inner, 'not a directory');

  const logger = createRecordingLogger();
  await using broker = await start(directory, logger);
  await using client = await connectClient(broker.bootstrap);
  expect(await valuesFrom(client, 'whole')).toEqual(['whole']);
  for (const topic of ['file', 'inner']) {
    expect(errorName((await fetchFrom(client, { topic, offset: 0 })).errorCode)).toBe('KAFKA_STORAGE_ERROR');
  }
  for (const level of levels) expect(await readdir(level)).toEqual(expect.arrayContaining(['.DS_Store', 'circle']));
  const named = logger.lines.filter(({ fields }) => (fields['names'] as string[] | undefined)?.includes('circle'));
  expect(named.map(({ fields }) => fields['folder'])).toEqual([
    directory,
    `${directory}/topics`,
    `${directory}/topics/whole`,
    whole,
  ]);
});
