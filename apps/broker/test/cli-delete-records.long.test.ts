import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCommand, useBroker, useDirectory } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import type { Ended } from './cli-process.ts';

const test = useBroker({ config: { autoCreateTopicsEnable: false } });
const { run } = test;
const directory = useDirectory();

/** Creates a topic with 6 records in partition 0 and 3 in partition 1, an hour apart, the last ones an hour old. */
async function fill(topic: string): Promise<void> {
  const lines = [6, 3].flatMap((count, partition) =>
    Array.from({ length: count }, (_, index) => {
      const timestamp = Date.now() - (count - index) * 3_600_000;
      return `${JSON.stringify({ value: String(index), partition, timestamp })}\n`;
    }),
  );
  await run(['topics', 'create', topic, '--partitions', '2']);
  expect(await run(['produce', topic, '--from-json'], lines.join(''))).toMatchObject({ code: 0 });
}

async function startOffsets(topic: string): Promise<readonly number[]> {
  const [description] = JSON.parse((await run(['topics', 'describe', topic, '--json'])).stdout);
  return description.partitions.map((partition: { readonly startOffset: number }) => partition.startOffset);
}

it.each([
  ['--before-offset 2', 'a', [2, 2]],
  ['--before-offset 5', 'a', [5, 3]],
  ['--before-time 150m', 'a', [4, 1]],
  ['--all', 'a', [6, 3]],
  ['--all', 'a-1', [0, 3]],
])('deletes with %s from %s', async (option, name, offsets) => {
  await fill('a');
  expect(await run(['records', 'delete', name, ...option.split(' '), '--yes'])).toMatchObject({ code: 0 });
  expect(await startOffsets('a')).toEqual(offsets);
  await run(['topics', 'delete', 'a']);
});

it('takes the file of kafka-delete-records', async () => {
  await fill('b');
  const file = join(directory, 'offsets.json');
  const partition = (index: number, offset: number) => ({ topic: 'b', partition: index, offset });
  const remove = (...partitions: readonly unknown[]): Promise<Ended> => {
    writeFileSync(file, JSON.stringify({ partitions, version: 1 }));
    return run(['records', 'delete', '--offset-json-file', file, '--yes']);
  };
  expect((await remove(partition(0, 9))).stderr).toContain(`offset 9 in ${file} is beyond the end of b-0`);
  expect((await remove({ topic: 'b' })).stderr).toContain(
    `${file} has the partition {"topic":"b"}; allowed: {"partitions"`,
  );
  expect(await remove(partition(0, 4), partition(1, -1))).toMatchObject({ code: 0 });
  expect(await startOffsets('b')).toEqual([4, 3]);
});

it('shows what will be deleted and who has not read it, and needs a confirmation', async () => {
  await fill('orders');
  await run(['consume', 'orders', '--group', 'billing', '--from-beginning', '--max-messages', '1']);
  const { code, stdout, stderr } = await run(['records', 'delete', 'orders', '--before-offset', '3']);
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toMatch(/^PARTITION +DELETES +OFFSETS +NOT READ BY\norders-0 +3 +0 to 2 .*\norders-1 +3 +0 to 2 /);
  expect(stderr).toMatch(/billing \(2\)/);
  expect(stderr).toMatch(
    /6 records of 2 partitions will be deleted, and stdin is not a terminal .*--yes to confirm\n$/,
  );
  expect(await startOffsets('orders')).toEqual([0, 0]);
});

/** Deletes all records of a topic on a terminal, and answers the prompt after `meanwhile`. */
async function answerPrompt(topic: string, response: string, meanwhile?: () => Promise<void>): Promise<Ended> {
  const args = ['records', 'delete', topic, '--all', '--bootstrap', test.broker.bootstrap];
  const command = startCommand(args, { isTerminal: true });
  await expect.poll(command.stderr).toContain('Delete 9 records of 2 partitions? [yes/no] ');
  await meanwhile?.();
  command.stdin.write(`${response}\n`);
  return command.ended;
}

it('asks on a terminal', async () => {
  await fill('asked');
  expect(await answerPrompt('asked', 'no')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('nothing was changed'),
  });
  expect(await startOffsets('asked')).toEqual([0, 0]);
  expect(await answerPrompt('asked', 'yes')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('deleted records of 2 partitions'),
  });
  expect(await startOffsets('asked')).toEqual([6, 3]);
});

it('keeps the records of a topic that was recreated before the confirmation', async () => {
  await fill('replaced');
  const ended = await answerPrompt('replaced', 'yes', async () => {
    await run(['topics', 'delete', 'replaced']);
    await fill('replaced');
  });
  expect(ended).toMatchObject({ code: 1, stderr: expect.stringContaining('recreated meanwhile') });
  expect(await startOffsets('replaced')).toEqual([0, 0]);
});

it('does not mistake a partition in a file for a topic of the same name', async () => {
  await fill('twin');
  await run(['topics', 'create', 'twin-0', 'lone-0']);
  const file = join(directory, 'twin.json');
  const deleteIn = (topic: string): Promise<Ended> => {
    writeFileSync(file, JSON.stringify({ partitions: [{ topic, partition: 0, offset: 2 }] }));
    return run(['records', 'delete', '--from-file', file, '--yes']);
  };
  expect(await deleteIn('twin')).toMatchObject({ code: 0 });
  expect(await startOffsets('twin')).toEqual([2, 0]);
  expect(await deleteIn('lone')).toMatchObject({ code: 1, stderr: expect.stringContaining('no partition lone-0') });
});

it('names what is wrong, before it asks', async () => {
  await fill('kept');
  await run(['topics', 'create', 'state', '--config', 'cleanup.policy=compact']);
  const cases: readonly (readonly [args: string, code: number, text: string])[] = [
    [
      'kept',
      2,
      'the records to delete are not specified; allowed: one of --before-offset, --before-time, --all, --from-file',
    ],
    ['kept --all --before-offset 1', 2, 'these options cannot be combined; allowed: one of'],
    ['kept --before-offset 7', 1, 'offset 7 is beyond the end of kept-0; allowed: 0 to 6'],
    ['kep --all', 1, 'there is no topic or partition kep; allowed: TOPIC or TOPIC-PARTITION; did you mean kept?'],
    ['state --all', 1, 'the records of state cannot be deleted: the topic is only compacted'],
    ['__consumer_offsets --all', 1, 'the records of __consumer_offsets cannot be deleted: the brokers need them'],
  ];
  for (const [args, code, text] of cases) {
    const ended = await run(['records', 'delete', ...args.split(' ')]);
    expect([ended.code, ended.stderr]).toEqual([code, expect.stringContaining(`streambus: ${text}`)]);
  }
  expect(await startOffsets('kept')).toEqual([0, 0]);
});
