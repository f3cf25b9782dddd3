import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createMemorySchemaLog, Registry } from '@streambus/registry';
import { silentLogger } from '@streambus/runtime';
import { nodeClock, nodeRandom } from '@streambus/runtime/node';
import { isFull } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { playStory } from '../src/registry/play-story.ts';
import { parseStory } from '../src/registry/story.ts';

const directory = join(import.meta.dirname, '../recordings/registry');

/** Where StreamBus differs from the recording on purpose, by file. */
const deviations: Readonly<Record<string, readonly object[]>> = {
  // Making an optional field required: readers reject old records without it. Newer versions of the registry refuse it too.
  'protobuf/required.txt': [{ line: 69, actual: { status: 200, body: { is_compatible: false } } }],
};

/** The long tests replay all recordings of a group. */
const filesOf = (group: string): string[] =>
  readdirSync(join(directory, group)).filter((_, index) => isFull() || index === 0);

describe.each(['api', 'avro', 'json', 'protobuf'])('the registry responds as recorded: %s', (group) => {
  it.each(filesOf(group))('%s', async (file) => {
    const story = parseStory(readFileSync(join(directory, group, file), 'utf8'));
    const registry = new Registry({
      log: createMemorySchemaLog(nodeClock),
      clock: nodeClock,
      logger: silentLogger,
      random: nodeRandom,
      forward: () => Promise.reject(new Error('no other broker')),
    });
    await registry.start();
    expect(story.requests.length).toBeGreaterThan(0);
    expect(await playStory(story, registry)).toMatchObject(deviations[`${group}/${file}`] ?? []);
    await registry.stop();
  });
});
