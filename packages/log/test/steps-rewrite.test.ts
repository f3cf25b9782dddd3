import { scenariosOf } from './support/scenarios.ts';
import { bytesOf, frame } from './support/test-log.ts';

const scenario = scenariosOf('rewrite');
const os = { sync: { kind: 'os' } } as const;

scenario('new frames and their name are durable before the checkpoint selects them', async (machine) => {
  machine.share();
  const a = await machine.log(7);
  machine.record();
  const first = await a.rewrite(3, 6);
  await first.commit();
  const second = await a.rewrite(0, 6);
  await second.commit();
  await second.abort();
  await second.commit();
});

scenario('a commit syncs the later segments, so that the checkpoint includes its own', async (machine) => {
  const a = await machine.log(4, os);
  const rewrite = await a.rewrite(0, 3);
  machine.record();
  await rewrite.commit();
});

scenario('a rewrite removes leftovers with its name, and its own files when it is aborted', async (machine) => {
  const a = await machine.log(4);
  for (const name of ['0.1.log', '0.1.index', '0.1.timeindex']) machine.disk.put(a.path(name), Uint8Array.of(1));
  machine.record();
  const rewrite = await a.rewrite(0, 3);
  await rewrite.abort();
  await rewrite.commit();
});

scenario('rewrites may be adjacent, but may not overlap, and end with the log', async (machine) => {
  const a = await machine.log(10, { lock: true });
  machine.record();
  await a.rewrite(3, 6);
  await a.rewrite(0, 6);
  await a.rewrite(3, 9);
  await a.rewrite(0, 3);
  await a.rewrite(6, 9);
  await a.close();
});

scenario('a rewrite is discarded if a part of its segments was removed', async (machine) => {
  machine.share();
  const a = await machine.log(7);
  const rewrite = await a.rewrite(0, 6);
  await a.truncatePrefix(3);
  machine.record();
  await rewrite.commit();
});

scenario('a rewrite is discarded if its segment was truncated and filled again', async (machine) => {
  const a = await machine.log(4);
  const rewrite = await a.rewrite(0, 3);
  await a.truncateSuffix(2);
  await a.append(2);
  machine.record();
  await rewrite.commit();
});

scenario('a commit that closing overtakes replaces nothing', async (machine) => {
  const a = await machine.log(4, { lock: true });
  const rewrite = await a.rewrite(0, 3);
  machine.record();
  const release = machine.hold('sync a/0.1.log');
  await rewrite.commit();
  await a.close();
  await release();
});

for (const call of [
  'create a/0.1.log',
  'write a/0.1.log',
  'sync a/0.1.log',
  'rename a/log-checkpoint',
  'remove a/0.log',
]) {
  scenario(`a rewrite can be repeated after it could not ${call}`, async (machine) => {
    const a = await machine.log(4);
    machine.record();
    machine.failNext(call);
    for (let attempt = 0; attempt < 2; attempt++) await (await a.rewrite(0, 3)).commit();
  });
}

scenario('a commit that could not be saved leaves no file open', async (machine) => {
  machine.share();
  const a = await machine.log(4);
  const rewrite = await a.rewrite(0, 3);
  machine.record();
  machine.failNext('create a/log-checkpoint');
  await rewrite.commit();
  await a.close();
});

scenario('a replaced segment that could not be removed does not take a new one of its name along', async (machine) => {
  const a = await machine.log(4);
  machine.failNext('remove a/0.log');
  await (await a.rewrite(0, 3)).commit();
  await a.reset(0);
  await a.append(7);
  const rewrite = await a.rewrite(3, 6);
  machine.record();
  await rewrite.commit();
});

scenario(
  'a truncation removes the segments after a rewritten one before it drops that from the checkpoint',
  async (machine) => {
    const a = await machine.log(13);
    for (const offset of [3, 9]) await (await a.rewrite(offset, offset + 3)).commit();
    machine.record();
    await a.truncateSuffix(1);
  },
);

for (const offset of [0, 7]) {
  scenario(
    `a truncation at ${offset} takes a further step only after the last of adjacent rewritten segments`,
    async (machine) => {
      const a = await machine.log(8);
      for (const from of [0, 3]) await (await a.rewrite(from, from + 3)).commit();
      machine.record();
      await a.truncateSuffix(offset);
    },
  );
}

scenario('a rewritten segment that becomes the last one takes no frames', async (machine) => {
  const a = await machine.log(4);
  await (await a.rewrite(0, 3)).commit();
  await a.truncateSuffix(3);
  machine.record();
  await a.append();
});

scenario('a long index of a rewrite is written with its frames', async (machine) => {
  const a = await machine.log(513, { segmentBytes: 512 * 52, indexIntervalBytes: 1 });
  a.isChecked = false;
  machine.record();
  const rewrite = await a.rewrite(0, 512);
  machine.failNext('remove a/0.1.index');
  await rewrite.abort();
});

scenario('a commit writes the index before the segment becomes part of the log', async (machine) => {
  const a = await machine.log(4);
  const rewrite = await a.rewrite(0, 3);
  machine.record();
  const release = machine.hold('create a/0.1.index');
  await rewrite.commit();
  await release();
});

scenario('a truncation at the start of a rewritten segment removes the next segment first', async (machine) => {
  const a = await machine.log(7);
  await (await a.rewrite(3, 6)).commit();
  machine.record();
  await a.truncateSuffix(3);
});

scenario('a rewrite syncs once per mebibyte', async (machine) => {
  const a = await machine.log(4);
  a.isChecked = false;
  const rewrite = await a.log.rewrite({ fromOffset: 0, endOffset: 3 });
  machine.record();
  for (const [offset, payloadBytes] of [2 ** 20 - 32, 1].entries())
    await a.call('write()', () => rewrite?.write([bytesOf(frame(offset, payloadBytes).chunks)]));
});
