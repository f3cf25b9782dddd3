import { apis } from '@streambus/kafka';
import { isFull } from '@streambus/runtime/seeds';
import { createTopic, fresh, produceValues, runCommand, useBroker } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';

const test = useBroker();
const { run } = test;

/** Reads a topic from its beginning, and runs `meanwhile` when the first records are printed. */
function consume(topic: string, options: string, meanwhile: () => Promise<unknown>) {
  const args = `consume ${topic} --from-beginning --format %o, ${options}`.split(' ');
  return runCommand(args, { environment: { STREAMBUS_BOOTSTRAP: test.broker.bootstrap }, onFirstOutput: meanwhile });
}

/** Creates a topic with more records than the command fetches ahead. */
async function createLarge(): Promise<string> {
  const topic = fresh('large');
  await createTopic(test.client, topic);
  for (let count = 0; count < 60; count++) await produceValues(test.client, topic, ['x'.repeat(1_000_000)]);
  return topic;
}

describe('an export whose topic changes', () => {
  const cases = [
    ['--exit-on-end --strict', 1],
    ['--exit-on-end', 0],
  ] as const;

  it.each(cases.slice(0, isFull() ? 2 : 1))(
    'with %s names the deleted records and exits with %i',
    async (options, code) => {
      const topic = await createLarge();
      const ended = await consume(topic, options, () => run(`records delete ${topic} --before-offset 59 --yes`));
      expect(ended).toMatchObject({ code, stderr: expect.stringContaining(`${topic}-0 continues at offset 59`) });
      expect(ended.stdout).toMatch(/^0,.*59,$/);
      await test.client.call(apis.deleteTopics, 5, { topicNames: [topic], topics: [], timeoutMs: 10_000 });
    },
  );

  if (isFull()) {
    it('fails if the topic is created again', async () => {
      const topic = await createLarge();
      const ended = await consume(topic, '--exit-on-end', async () => {
        await test.client.call(apis.deleteTopics, 5, { topicNames: [topic], topics: [], timeoutMs: 10_000 });
        await run(`produce ${topic}`, 'new\n');
      });
      expect(ended).toMatchObject({ code: 1, stderr: expect.stringContaining(`${topic}-0 was replaced`) });
    });
  }
});

describe('a group', () => {
  it('leaves the records after the end to its next run', async () => {
    const topic = fresh('growing');
    await run(`produce ${topic}`, 'a\nb\n');
    const options = `--group ${topic} --exit-on-end --strict`;
    const first = await consume(topic, options, () => run(`produce ${topic}`, 'c\nd\n'));
    expect(first).toEqual({ code: 0, stdout: '0,1,', stderr: '' });
    expect(await consume(topic, options, async () => {})).toEqual({ code: 0, stdout: '2,3,', stderr: '' });
  });

  it.each([
    ['--max-messages 1', 0],
    ['--max-messages 1 --strict', 1],
  ])('with %s names the partitions of a failed commit and exits with %i', async (options, code) => {
    const topic = fresh('uncommitted');
    await run(`produce ${topic}`, 'a\n');
    const ended = await consume(topic, `--group ${topic} ${options}`, async () => {
      const { groups } = await test.client.call(apis.describeGroups, 5, { groups: [topic] });
      const members = groups.flatMap((group) => group.members.map(({ memberId }) => ({ memberId })));
      await test.client.call(apis.leaveGroup, 4, { groupId: topic, memberId: '', members });
    });
    expect(ended).toMatchObject({
      code,
      stdout: '0,',
      stderr: expect.stringContaining(`${topic}-0 were not committed`),
    });
  });
});
