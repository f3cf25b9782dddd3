import { checksummedFrames, moveDamagedPart } from '@streambus/log';
import { expect } from 'vitest';
import type { Machine } from './support/machine.ts';
import { scenariosOf } from './support/scenarios.ts';
import { bytesOf, frame } from './support/test-log.ts';
import type { TrackedLog } from './support/tracked-log.ts';

const scenario = scenariosOf('recovery');
const os = { sync: { kind: 'os' } } as const;

/** Restores the last byte of a frame's offset. */
const format = {
  ...checksummedFrames,
  mend: (bytes: Uint8Array, offset: number) => bytes.fill(offset, 23, 24).length > 0,
};

/** Changes or removes a file of a log. */
function damage({ disk }: Machine, log: TrackedLog, name: string, change?: (bytes: Uint8Array) => Uint8Array): void {
  log.isChecked = false;
  disk.put(log.path(name), change?.(disk.bytesOf(log.path(name))));
}

scenario('frames of a killed process are written again and synced before they count as durable', async (machine) => {
  const a = await machine.log(1, os);
  await a.flush();
  machine.hold('sync a/0.log');
  await a.append(4);
  machine.kill();
  machine.record();
  await a.open();
});

scenario(
  'one of many logs saves no checkpoint after a short recovery, and syncs before its next write',
  async (machine) => {
    const a = await machine.log(1);
    machine.kill();
    machine.share();
    machine.record();
    await a.open();
    await a.close();
    await a.open();
    await a.append();
    await a.append();
    await a.close();
    await a.open();
    await a.truncateSuffix(3);
  },
);

scenario('one of many logs saves a checkpoint that lacks its last segment', async (machine) => {
  const a = await machine.log(3, os);
  await a.flush();
  await a.append();
  machine.kill();
  machine.share();
  machine.record();
  await a.open();
});

for (const [change, call] of [
  ['truncateSuffix', 'sync a/0.log'],
  ['truncatePrefix', 'sync a/$'],
] as const) {
  scenario(`a repeated ${change} syncs what a killed process has left`, async (machine) => {
    const a = await machine.log(3);
    machine.hold(call);
    await a[change](1);
    machine.kill();
    machine.record();
    await a.open();
    await a[change](1);
    await a[change](1);
  });
}

scenario('a roll syncs the size that a killed process has left', async (machine) => {
  const a = await machine.log(3);
  machine.hold('sync a/0.log');
  await a.truncateSuffix(1);
  machine.kill();
  await a.open();
  machine.record();
  await a.retain({ roll: true });
});

scenario('a closing mark proves nothing about a later segment', async (machine) => {
  const a = await machine.log(3);
  await a.close('one');
  await a.open();
  machine.hold('create a/log-checkpoint');
  await a.append();
  machine.kill();
  machine.record();
  await a.open();
  await a.close('two');
  await a.open();
  await a.append();
});

scenario('the name of an empty directory is synced once', async (machine) => {
  const a = await machine.log();
  machine.hold('sync logs/');
  await a.append();
  machine.kill();
  machine.record();
  await a.open();
  await a.append();
});

scenario('an interrupted reset is completed, or the log is not opened', async (machine) => {
  const a = await machine.log(4);
  machine.hold('remove a/3.log');
  await a.reset(2);
  machine.kill();
  machine.record();
  machine.failNext('create a/log-checkpoint', 'DISK_FULL');
  await a.open();
  await a.open();
});

scenario('only a full disk excuses the checkpoint after a recovery', async (machine) => {
  const a = await machine.log(1);
  machine.kill();
  machine.record();
  machine.failNext('create a/log-checkpoint');
  await a.open();
  machine.failNext('create a/log-checkpoint', 'DISK_FULL');
  await a.open();
  await a.close();
});

scenario('a log that got no checkpoint on a full disk saves one before it writes', async (machine) => {
  const a = await machine.log(1);
  machine.kill();
  machine.disk.put(a.path('log-checkpoint'), undefined);
  machine.failNext('create a/log-checkpoint', 'DISK_FULL');
  await a.open();
  machine.record();
  await a.append();
});

for (const belowOffset of [6, 7]) {
  scenario(`an interrupted retention up to ${belowOffset} on a full disk is completed`, async (machine) => {
    const a = await machine.log(7);
    await a.retain({ retentionMs: 0, belowOffset: 0 });
    machine.failNext('create a/log-checkpoint', 'DISK_FULL');
    machine.hold('remove a/0.log.deleted');
    await a.retain({ retentionMs: 0, belowOffset });
    machine.kill();
    for (const name of ['other.deleted', 'other.log.tmp', '6.log.tmp'])
      machine.disk.put(a.path(name), Uint8Array.of(1));
    machine.record();
    await a.open();
  });
}

for (const call of ['rename a/log-checkpoint', 'remove a/0.log']) {
  scenario(`the checkpoint decides a rewrite that was killed before ${call}`, async (machine) => {
    const a = await machine.log(7);
    machine.hold(call);
    await (await a.rewrite(0, 6)).commit();
    machine.kill();
    machine.record();
    await a.open();
  });
}

for (const name of ['log-checkpoint', '0.log']) {
  scenario(`another revision does not replace a segment if ${name} is missing`, async (machine) => {
    const a = await machine.log(7);
    await a.rewrite(0, 6);
    machine.kill();
    damage(machine, a, name);
    machine.record();
    await a.open();
  });
}

for (const call of ['sync a/0.log', 'create a/log-checkpoint']) {
  scenario(`a recovery that cannot ${call} leaves no file open`, async (machine) => {
    const a = await machine.log(1);
    await a.checkpoint();
    await a.append();
    machine.kill();
    machine.record();
    machine.failNext(call);
    await a.open();
  });
}

scenario('a segment that another one followed stays sealed after a restart and a truncation', async (machine) => {
  const a = await machine.log(4);
  await a.close();
  await a.open({ segmentBytes: 1000 });
  await a.truncateSuffix(3);
  machine.record();
  await a.append();
});

scenario('a torn tail is truncated durably', async (machine) => {
  const a = await machine.log(3);
  machine.kill();
  damage(machine, a, '0.log', (bytes) => bytes.subarray(0, 150));
  machine.share();
  machine.record();
  await a.open();
});

for (const sizeBytes of [52, 100]) {
  scenario(
    `segments after a lost write at byte ${sizeBytes} are removed first, from the last one on`,
    async (machine) => {
      const a = await machine.log(1, os);
      machine.hold('sync a/0.log');
      await a.append(6);
      machine.kill();
      damage(machine, a, '0.log', (bytes) => bytes.subarray(0, sizeBytes));
      machine.record();
      await a.open();
      await a.append();
    },
  );
}

for (const kind of ['acked', 'os'] as const) {
  scenario(`without a checkpoint, the policy ${kind} decides whether a gap is damage`, async (machine) => {
    const a = await machine.log(7);
    machine.kill();
    damage(machine, a, 'log-checkpoint');
    damage(machine, a, '3.log');
    machine.record();
    await a.open({ sync: { kind } });
  });
}

scenario('the checkpoint, and not the new policy, decides whether a hole is damage', async (machine) => {
  const a = await machine.log(3);
  machine.kill();
  damage(machine, a, '0.log', (bytes) => bytes.fill(0, 52, 104));
  machine.record();
  await a.open(os);
});

scenario('a missing first segment is damage even if the checkpoint names none', async (machine) => {
  const a = await machine.log(1, os);
  machine.hold('sync a/0.log');
  await a.append(3);
  machine.kill();
  damage(machine, a, '0.log');
  machine.record();
  await a.open();
});

scenario('verifying all frames writes none, and truncates nothing below the recovery point', async (machine) => {
  const a = await machine.log(5, os);
  await a.close('state');
  machine.record();
  await a.open({ verify: 'all' });
  machine.kill();
  damage(machine, a, '3.log', (bytes) => bytes.fill(0, 100));
  await a.open();
});

scenario('the checkpoint allows gaps before the first write with sparse offsets', async (machine) => {
  const a = await machine.log(4);
  await a.close('state');
  machine.record();
  await a.open({ offsets: 'sparse' });
  await a.append();
  await a.close('state');
  await a.open();
  await a.append();
});

for (const [name, position] of [
  ['3.log', 52],
  ['3.log', 0],
  ['0.log', 0],
  ['log-checkpoint', 0],
  [undefined, 0],
] as const) {
  scenario(
    `damage at ${name ?? 'an unknown file'}:${position} is saved before it is removed from the log`,
    async (machine) => {
      const a = await machine.log(7, { lock: true });
      await a.close();
      const original = machine.disk.bytesOf(a.path('3.log'));
      damage(machine, a, 'log-checkpoint', (bytes) => (name === 'log-checkpoint' ? bytes.fill(0, 20) : bytes));
      const options = { directory: '/logs/a', damage: { file: name && a.path(name), position }, to: '/saved' };
      machine.record();
      for (let attempt = 0; attempt < 2; attempt++)
        await machine.call('moveDamagedPart()', () => moveDamagedPart(machine.disk, options));
      machine.losePower();
      await a.open();
      if (name !== 'log-checkpoint')
        expect(machine.disk.bytesOf(a.path('3.log').replace('/logs/a', '/saved'))).toEqual(original);
    },
  );
}

scenario('a copy that was interrupted is made again', async (machine) => {
  const a = await machine.log(2);
  a.isChecked = false;
  const options = { directory: '/logs/a', damage: { file: a.path('0.log'), position: 52 }, to: '/saved' };
  machine.hold('sync saved/0.log');
  await machine.call('moveDamagedPart()', () => moveDamagedPart(machine.disk, options));
  machine.kill();
  machine.record();
  await machine.call('moveDamagedPart()', () => moveDamagedPart(machine.disk, options));
});

for (const place of ['a missing segment', 'an index', 'another log', 'a missing log']) {
  scenario(`no segment is cut for damage in ${place}`, async (machine) => {
    const a = await machine.log(4);
    await a.close();
    a.isChecked = false;
    if (place === 'a missing segment') damage(machine, a, '3.log');
    if (place === 'a missing log') machine.disk.hide('/logs/a');
    const own = a.path(place === 'an index' ? '3.index' : '3.log');
    const file = place === 'another log' ? own.replace('/a/', '/b/') : own;
    machine.record();
    await machine.call('moveDamagedPart()', () =>
      moveDamagedPart(machine.disk, { directory: '/logs/a', damage: { file, position: 5 }, to: '/saved' }),
    );
  });
}

scenario('a gap between segments that the checkpoint names is damage with any policy', async (machine) => {
  const a = await machine.log(4, os);
  await a.close();
  damage(machine, a, '0.log', () => bytesOf(frame(0, 124).chunks));
  machine.record();
  await a.open({ verify: 'all' });
});

scenario('a checkpoint does not sync the size that a killed process has left', async (machine) => {
  const a = await machine.log(3);
  machine.hold('sync a/0.log');
  await a.truncateSuffix(1);
  machine.kill();
  await a.open();
  await a.checkpoint();
  machine.record();
  machine.failNext('open a/0.log', 'DISK_TOO_MANY_FILES');
  await a.append();
  await a.append();
});

scenario('a header that was repaired is synced before recovery or a read continues', async (machine) => {
  const a = await machine.log(2, { format });
  await a.close();
  damage(machine, a, '0.log', (bytes) => bytes.fill(9, 75, 76));
  machine.record();
  await a.open({ verify: 'all' });
  await a.close();
  damage(machine, a, '0.log', (bytes) => bytes.fill(9, 75, 76));
  await a.open({ verify: 'tail' });
  await a.call('read(1)', async () => (await a.log.read({ fromOffset: 1, maxBytes: 100 })).nextOffset);
});

scenario('the index is built again after a repair before the recovery point', async (machine) => {
  const a = await machine.log(2, { format });
  await a.close();
  await a.open();
  await a.append();
  machine.kill();
  damage(machine, a, '0.log', (bytes) => bytes.fill(9, 75, 76));
  machine.record();
  await a.open();
});

scenario('files that were saved after earlier damage are not overwritten', async (machine) => {
  const a = await machine.log(4);
  a.isChecked = false;
  const options = { directory: '/logs/a', damage: { file: a.path('0.log'), position: 52 }, to: '/saved' };
  await a.close();
  await moveDamagedPart(machine.disk, options);
  await a.open();
  await a.append(3);
  await a.close();
  machine.record();
  await machine.call('moveDamagedPart()', () => moveDamagedPart(machine.disk, options));
});
