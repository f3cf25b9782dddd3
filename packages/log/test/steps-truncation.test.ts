import { expect } from 'vitest';
import { scenariosOf } from './support/scenarios.ts';

const scenario = scenariosOf('truncation');
const os = { sync: { kind: 'os' } } as const;

for (const offset of [0, 2, 3, 7]) {
  scenario(`a truncation at ${offset} lowers the recovery point, and then removes from the end`, async (machine) => {
    const a = await machine.log(8);
    machine.record();
    await a.truncateSuffix(offset);
    await a.append();
  });
}

scenario('a truncation waits for queued frames and their sync, and refuses new ones', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  const releaseSync = machine.hold('sync a/0.log');
  await a.flush();
  const releaseWrite = machine.hold('write a/0.log');
  await a.append();
  await a.append();
  await a.truncateSuffix(2);
  await a.append();
  await releaseWrite();
  await releaseSync();
});

scenario('a truncation waits for a checkpoint that has the old end', async (machine) => {
  const a = await machine.log(3);
  machine.record();
  const release = machine.hold('sync a/log-checkpoint');
  await a.checkpoint();
  await a.truncateSuffix(1);
  await release();
});

scenario('a truncation does not shorten a file that is being read', async (machine) => {
  const a = await machine.log(3, { tailCacheBytes: 0 });
  machine.record();
  const release = machine.hold('read a/0.log');
  await a.call('read(0)', async () => (await a.log.read({ fromOffset: 0, maxBytes: 1000 })).nextOffset);
  await a.truncateSuffix(1);
  await release();
});

scenario('a file that was sent is replaced by a durable copy, once', async (machine) => {
  const a = await machine.log(0, { segmentBytes: 2 ** 22, tailCacheBytes: 0 });
  await a.append(6, 10_000);
  const { stored } = await a.log.read({ fromOffset: 0, maxBytes: 2 ** 22, endOffset: 4, toSend: true });
  expect(stored?.length).toBe(4 * 10_032);
  stored?.release();
  machine.disk.put(a.path('0.log.tmp'), Uint8Array.of(1));
  machine.record();
  await a.truncateSuffix(4);
  await a.truncateSuffix(3);
  await a.truncateSuffix(2);
});

scenario('offsets outside the log are refused', async (machine) => {
  const a = await machine.log(3);
  await a.truncatePrefix(1);
  machine.record();
  await a.truncateSuffix(0);
  await a.truncateSuffix(4);
  await a.truncatePrefix(4);
  await a.truncatePrefix(1);
  await a.truncateSuffix(3);
  await a.truncateSuffix(1);
});

for (const [change, next] of [
  ['truncateSuffix', 'append'],
  ['reset', 'append'],
  ['reset', 'close'],
] as const) {
  scenario(`${next} repairs the checkpoint of a failed ${change}`, async (machine) => {
    machine.share();
    const a = await machine.log(5);
    machine.record();
    machine.failNext('sync a/$');
    await a[change](1);
    await a[next]();
  });
}

for (const [change, call] of [
  ['truncateSuffix', 'sync a/0.log'],
  ['reset', 'remove a/0.log'],
] as const) {
  scenario(`the log fails if ${change} cannot ${call}`, async (machine) => {
    const a = await machine.log(4);
    machine.record();
    machine.failNext(call);
    await a[change](1);
    await a.close();
    await a.open();
  });
}

scenario('after a failed reset, no frame is written to the open file of a removed segment', async (machine) => {
  machine.share();
  const a = await machine.log(4);
  machine.failNext('remove a/3.log');
  await a.reset(0);
  await a.close();
  machine.record();
  await a.open();
  await a.append();
});

scenario(
  'after a failed truncation, no frame is written to the open file that a copy has replaced',
  async (machine) => {
    machine.share();
    const a = await machine.log(0, { segmentBytes: 2 ** 20, tailCacheBytes: 0 });
    await a.append();
    await a.append(1, 40_000);
    const failed = a.log;
    const { stored } = await failed.read({ fromOffset: 0, maxBytes: 2 ** 20, toSend: true });
    stored?.release();
    machine.record();
    machine.failNext('sync a/$', 'DISK_IO', 2);
    await a.truncateSuffix(1);
    await a.open();
    await a.append();
    await machine.call('failed.close()', () => failed.close());
  },
);

scenario('a failed truncation leaves no file open', async (machine) => {
  machine.share();
  const a = await machine.log(7);
  machine.record();
  machine.failNext('remove a/6.log');
  await a.truncateSuffix(1);
  await a.close();
});

for (const offset of [0, 20]) {
  scenario(`a reset to ${offset} is recorded before any file is removed`, async (machine) => {
    const a = await machine.log(4);
    machine.record();
    await a.reset(offset);
    await a.append();
  });
}

scenario('a reset waits for a running sync, and rejects the frames that it did not cover', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  const release = machine.hold('sync a/0.log');
  await a.flush();
  await a.append();
  await a.reset(0);
  await release();
});

scenario('a sync that begins during a reset says nothing about the frames after it', async (machine) => {
  const a = await machine.log(2, { sync: { kind: 'interval', intervalMs: 100 } });
  machine.record();
  const releaseReset = machine.hold('sync a/log-checkpoint');
  await a.reset(0);
  const releaseSync = machine.hold('sync a/0.log');
  await machine.advance(100);
  await releaseReset();
  await a.append(3);
  await releaseSync();
  await a.flush();
});

scenario('a new start is saved before the segments below it are removed', async (machine) => {
  const a = await machine.log(7);
  machine.record();
  await a.truncatePrefix(2);
  await a.truncatePrefix(6);
  await a.truncatePrefix(7);
});

scenario('a new start waits until the frames below it are written and synced', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  const release = machine.hold('write a/0.log');
  await a.append();
  await a.truncatePrefix(2);
  await release();
});

scenario('a new start within the synced frames needs no sync', async (machine) => {
  const a = await machine.log(1, os);
  await a.flush();
  await a.append();
  machine.record();
  await a.truncatePrefix(1);
});

for (const offset of [1, 3]) {
  scenario(`a start at ${offset} that was not saved is saved by the next call`, async (machine) => {
    const a = await machine.log(4);
    machine.record();
    machine.failNext('create a/log-checkpoint');
    await a.truncatePrefix(offset);
    await a.truncatePrefix(offset);
    await a.truncatePrefix(offset);
    await a.retain({});
  });
}

scenario('a start that a failed retention has moved is saved before it is confirmed', async (machine) => {
  const a = await machine.log(4);
  machine.record();
  machine.failNext('create a/log-checkpoint');
  await a.retain({ retentionBytes: 0 });
  await a.truncatePrefix(3);
});

scenario('retention waits for the sync of the segment that it has rolled', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  const release = machine.hold('sync a/0.log');
  await a.retain({ retentionMs: 0 });
  await release();
});

scenario('a log whose roll has failed begins no new segment', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  machine.failNext('sync a/0.log');
  await a.retain({ roll: true });
  await a.retain({ roll: true });
});

scenario('retention keeps what is needed, and may remove everything', async (machine) => {
  const a = await machine.log(7);
  machine.record();
  await a.retain({ retentionBytes: 0, belowOffset: 2 });
  await a.retain({ retentionBytes: 0, belowOffset: 3 });
  await a.truncatePrefix(3);
  await a.retain({ retentionMs: 0 });
  await a.retain({ roll: true });
  await a.append();
});

scenario('retention keeps a segment that is not yet durable', async (machine) => {
  const a = await machine.log(3, os);
  const release = machine.hold('sync a/0.log');
  await a.append();
  machine.record();
  await a.retain({ retentionBytes: 0, belowOffset: 4 });
  await release();
  await a.retain({ retentionBytes: 0 });
});

for (const kind of ['acked', 'os'] as const) {
  scenario(`with ${kind}, retention syncs the segment that it rolls`, async (machine) => {
    const a = await machine.log(1, { sync: { kind }, segmentAgeMs: 10 });
    await machine.advance(9);
    machine.record();
    await a.retain({});
    await machine.advance(1);
    await a.retain({});
    await a.retain({ roll: true });
    await a.retain({ roll: true });
    await a.append();
  });
}

scenario('retention rolls no segment while frames are queued', async (machine) => {
  const a = await machine.log(1);
  machine.record();
  const release = machine.hold('write a/0.log');
  await a.append();
  await a.retain({ roll: true });
  await a.append();
  await release();
});

scenario('a frame waits for a roll that retention has begun', async (machine) => {
  const a = await machine.log(1);
  machine.record();
  const release = machine.hold('create a/0.index');
  await a.retain({ roll: true });
  await a.append();
  await release();
});

scenario('retention on a full disk records the removal in file names first', async (machine) => {
  const a = await machine.log(7);
  machine.record();
  machine.failNext('create a/log-checkpoint', 'DISK_FULL');
  machine.failNext('create a/log-checkpoint', 'DISK_FULL');
  await a.retain({ retentionBytes: 0 });
  machine.failNext('create a/log-checkpoint', 'DISK_FULL');
  await a.retain({});
});

scenario('a reset removes what a failed retention has left', async (machine) => {
  const a = await machine.log(4);
  machine.failNext('remove a/0.log');
  machine.record();
  await a.retain({ retentionBytes: 0 });
  await a.reset(0);
});

scenario('retention on a full disk closes a file first, because an open one keeps its space', async (machine) => {
  const a = await machine.log(4);
  machine.record();
  machine.failNext('create a/log-checkpoint', 'DISK_FULL');
  const release = machine.hold('close a/0.log');
  await a.retain({ retentionBytes: 0 });
  machine.note('- the file is closed');
  await release();
});

scenario('a truncation removes the index durably before it shortens the segment', async (machine) => {
  const a = await machine.log(4);
  machine.record();
  const release = machine.hold('remove a/0.index');
  await a.truncateSuffix(2);
  await release();
});
