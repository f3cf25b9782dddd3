import { connect } from '@streambus/client';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  expectSameBatches,
  type MirroredClusters,
  startMirroredClusters,
  waitOptions,
} from './support/mirrored-clusters.ts';

let clusters: MirroredClusters;

beforeAll(async () => {
  clusters = await startMirroredClusters();
});

afterAll(() => clusters?.[Symbol.asyncDispose]());

async function send(bootstrap: string, topic: string, value: string): Promise<void> {
  const client = connect(bootstrap);
  await client.send(topic, { value });
  await client.close();
}

it('two clusters that mirror each other copy each topic once, and none comes back', async () => {
  const { there, here, source, target, withoutBroker } = clusters;
  expect(await here('mirror', 'create', 'east', '--from', source.bootstrap, '--topics', '*')).toContain('created');
  expect(await there('mirror', 'create', 'west', '--from', target.bootstrap, '--topics', '*')).toContain('created');
  await there('topics', 'create', 'eastern', '--partitions', '1');
  await here('topics', 'create', 'western', '--partitions', '1');
  const sendBoth = async (value: string): Promise<void> => {
    await send(source.bootstrap, 'eastern', value);
    await send(target.bootstrap, 'western', value);
  };
  await sendBoth('first');
  await expectSameBatches(source.bootstrap, target.bootstrap, 'eastern', [0]);
  await expectSameBatches(target.bootstrap, source.bootstrap, 'western', [0]);
  await withoutBroker(1, async () => {
    await sendBoth('second');
    await expectSameBatches(source.bootstrap, target.bootstrap, 'eastern', [0]);
    await expectSameBatches(target.bootstrap, source.bootstrap, 'western', [0]);
  });
  const read = ['consume', 'eastern', '--from-beginning', '--exit-on-end'];
  expect([await there(...read), await here(...read)]).toEqual(['first\nsecond\n', 'first\nsecond\n']);
  await there('topics', 'delete', 'eastern', '--yes');
  // The other cluster compares the topics every 5 seconds.
  await expect
    .poll(() => here('mirror', 'status', 'east'), waitOptions)
    .toContain('eastern no longer exists in the source');
  await there('topics', 'create', 'later', '--partitions', '1');
  await send(source.bootstrap, 'later', 'third');
  await expectSameBatches(source.bootstrap, target.bootstrap, 'later', [0]);
  expect(await there('topics', 'list')).not.toContain('eastern');

  // Another mirror would let the copies lead in a circle.
  const again = await there('mirror', 'create', 'circle', '--from', target.bootstrap, '--topics', '*er*');
  expect(again).toContain('later is still copied from here; stop the mirror of the source cluster to let it follow');
  expect(again).toContain('western is copied by the mirror west');
  expect(await there('mirror', 'stop', 'west')).toContain('eastern: not copied: it is a copy itself');
  await here('topics', 'delete', 'eastern', '--yes');
  // The restarted broker regains its partitions, and a stop at that moment asks to be repeated.
  await expect.poll(() => there('mirror', 'stop', 'west'), waitOptions).toContain('all records were copied');
  await expect.poll(() => here('mirror', 'stop', 'east'), waitOptions).toContain('stopped 1 of 1 partitions');
});

it('a topic that two mirrors name is copied by one of them, and the other one says so', async () => {
  const { there, here, source, target } = clusters;
  const mirror = (action: string, name: string, ...args: readonly string[]): Promise<string> =>
    here('mirror', action, name, '--from', source.bootstrap, ...args);
  expect(await mirror('create', 'one', '--topics', 'shared*,first')).toContain('created');
  expect(await mirror('create', 'two', '--topics', '*shared')).toContain('created');
  await there('topics', 'create', 'shared', '--partitions', '1');
  await there('topics', 'create', 'first', '--partitions', '1');
  await send(source.bootstrap, 'shared', 'once');
  await expectSameBatches(source.bootstrap, target.bootstrap, 'shared', [0]);
  const statuses = async (): Promise<string> =>
    `${await here('mirror', 'status', 'one')}${await here('mirror', 'status', 'two')}`;
  await expect.poll(statuses, waitOptions).toMatch(/shared is copied by the mirror (one|two)/);
  await expect.poll(statuses, waitOptions).toContain('mirror one is complete');
  expect(await mirror('create', 'three', '--topics', 'first')).toContain('first is copied by the mirror one');
  expect(await mirror('alter', 'two', '--topics', '*shared,first')).toContain('first is copied by the mirror one');
  expect(await here('consume', 'shared', '--from-beginning', '--exit-on-end')).toBe('once\n');
  for (const name of ['one', 'two']) await here('mirror', 'stop', name);
});
