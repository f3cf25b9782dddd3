import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { newestLibrdkafka } from '@streambus-testing/ecosystem';
import { makeTemporaryDirectory, runStreambus, skipMissing, startBrokerProcess } from '@streambus-testing/harness';
import { expect, it, onTestFinished } from 'vitest';
import { readLines } from '../src/kafka/history-lines.ts';
import { buildWithLibrdkafka, startLibrdkafkaClient } from '../src/kafka/librdkafka.ts';

it('a member does not claim partitions that arrive while it closes (needs gcc and librdkafka)', async (context) => {
  const newestLibrary = await newestLibrdkafka().catch((thrown) => skipMissing(context, thrown));
  await using directory = await makeTemporaryDirectory();
  if ((await buildWithLibrdkafka(directory.path)) === undefined) context.skip('gcc or librdkafka is missing');
  const program = await buildWithLibrdkafka(directory.path, new URL('./support/closing-member.c', import.meta.url));
  expect.assert(program !== undefined);
  await using broker = await startBrokerProcess({ dataDir: join(directory.path, 'data') });
  const { bootstrap } = broker;
  await runStreambus(['topics', 'create', 'x', '--partitions', '1', '--bootstrap', bootstrap]);
  const historyPath = join(directory.path, 'history');
  const topics = [{ name: 'x', partitions: 1, configs: {} }];

  const member = startLibrdkafkaClient(
    'member',
    { does: 'subscribe', group: 'g', newestLibrary },
    { program, namespace: undefined, bootstrap, access: {}, topics, historyPath },
  );
  onTestFinished(member.kill);

  expect(await member.ended).toBe(0);
  const log = readFileSync(`${historyPath}.stderr`, 'utf8');
  expect(log).toContain('delegating incremental assign of 1 partition(s)');
  expect(log).not.toContain('delegating incremental revoke');
  expect([...readLines(historyPath)]).toEqual([]);
});
