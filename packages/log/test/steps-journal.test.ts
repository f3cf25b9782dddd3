import type { Machine } from './support/machine.ts';
import { scenariosOf } from './support/scenarios.ts';
import type { TrackedLog } from './support/tracked-log.ts';

const scenario = scenariosOf('journal');

/** A file of the journal takes 16 groups. The first file begins with an empty one. */
function writeGroups(machine: Machine, log: TrackedLog, count: number): Promise<void> {
  return machine.skip(`${log.name} writes ${count} groups`, async () => {
    for (let left = count; left > 0; left--) await log.append();
  });
}

/** Opens a log whose segment ends at byte 260, early in its second block. */
async function delayingLog(machine: Machine, reservedBytes = 0): Promise<TrackedLog> {
  await machine.openJournal({ segmentWriteDelayMs: 100 }, { reservedBytes: () => reservedBytes });
  return machine.log(5, { tailCacheBytes: 0 });
}

scenario(
  'the name of the journal is durable before its first entry, and it is removed after the segments are synced',
  async (machine) => {
    await machine.openJournal();
    machine.record();
    const a = await machine.log(1);
    await a.append();
    await machine.closeJournal();
    await machine.closeJournal();
    await a.append();
    await a.close();
  },
);

for (const wants of [false, true]) {
  scenario(`logs share a group (unsynced frames wanted: ${wants})`, async (machine) => {
    await machine.openJournal();
    const a = await machine.log(1);
    const b = await machine.log(1);
    a.wantsUnsyncedFrames = wants;
    machine.record();
    await machine.call('append to both', async () => void (await Promise.all([a.queue(), b.queue()])));
  });
}

scenario('logs that start their writes in one turn share a group', async (machine) => {
  await machine.openJournal();
  const logs = [await machine.log(1), await machine.log(1)];
  machine.record();
  await machine.call('start both', async () => {
    const appends = logs.map((one) => one.queue());
    for (const { log } of logs) log.startWriting();
    await Promise.all(appends);
  });
});

scenario('the entries of a failed log whose directory is gone do not keep the journal', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(1);
  machine.failNext('sync a/0.log');
  await a.close();
  machine.disk.hide('/logs/a');
  a.isChecked = false;
  machine.record();
  await a.open();
  await machine.closeJournal();
});

scenario('the entries of a failed log that is destroyed do not keep the journal', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(1);
  machine.failNext('sync a/0.log');
  await a.close();
  machine.record();
  await a.destroy(true);
  await machine.closeJournal();
});

scenario('the journal closes after the first write of a log', async (machine) => {
  await machine.openJournal();
  const a = await machine.log();
  const release = machine.hold('write journal', 1);
  await a.append();
  machine.record();
  await machine.closeJournal();
  await release();
});

scenario('the parent of the journal is created durably before its lock', async (machine) => {
  machine.record();
  await machine.openJournal({ directory: '/new/journal', lock: true });
});

scenario(
  'a sync does not bring a segment back into the checkpoint that retention has removed meanwhile',
  async (machine) => {
    await machine.openJournal();
    const a = await machine.log(1, { segmentBytes: 156 });
    const release = machine.hold('sync a/0.log');
    await writeGroups(machine, await machine.log(), 15);
    await a.append(2);
    await a.configure({ sync: { kind: 'os' } });
    await a.append();
    machine.record();
    await a.retain({ retentionBytes: 0 });
    await release();
  },
);

scenario(
  'a write above the limit bypasses the journal, and does not make earlier entries obsolete',
  async (machine) => {
    await machine.openJournal();
    const a = await machine.log(1);
    machine.record();
    await a.append(1, 1468);
    await a.append(1, 1469);
    await a.checkpoint();
    await a.append();
  },
);

scenario('a roll syncs the journaled frames first', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(3, { segmentBytes: 156 });
  machine.record();
  await a.append();
});

for (const change of ['truncateSuffix', 'truncatePrefix', 'reset'] as const) {
  scenario(`${change} with journaled frames syncs them or makes them obsolete`, async (machine) => {
    await machine.openJournal();
    const a = await machine.log(3);
    machine.record();
    await a[change](1);
    await a.append();
  });
}

scenario('a failed reset leaves the entries valid', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(3);
  machine.record();
  machine.failNext('sync a/$');
  await a.reset(0);
  await a.append();
});

scenario('a sync does not make an entry obsolete that was written while it ran', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(2);
  machine.record();
  const release = machine.hold('sync a/0.log');
  await a.truncatePrefix(1);
  await a.append();
  await release();
  await a.append();
});

scenario('an entry is not acknowledged while earlier frames are unsynced', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(1);
  await a.configure({ sync: { kind: 'os' } });
  machine.record();
  await a.append();
  const release = machine.hold('sync a/0.log');
  await a.configure({ sync: { kind: 'acked' } });
  await a.append();
  await release();
});

scenario('a file is reused only after its logs are synced', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(1);
  const b = await machine.log();
  await writeGroups(machine, b, 14);
  machine.record();
  const release = machine.hold('sync a/0.log');
  await b.append();
  await writeGroups(machine, b, 15);
  await b.append();
  await release();
  await b.append();
  await a.close();
  await a.open();
  await b.close();
  await b.open();
});

scenario('the entries of a failed log are neither overwritten nor removed', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(1);
  const b = await machine.log();
  await writeGroups(machine, b, 14);
  machine.record();
  machine.failNext('sync a/0.log');
  await b.append();
  await writeGroups(machine, b, 15);
  await b.append();
  await a.close();
  await machine.closeJournal();
});

for (const call of ['write journal/id.1', 'sync a/0.log']) {
  scenario(`the journal closes after ${call}`, async (machine) => {
    await machine.openJournal();
    const a = await machine.log();
    await writeGroups(machine, a, 15);
    const release = machine.hold(call);
    await a.append();
    machine.record();
    await machine.closeJournal();
    await release();
  });
}

for (const [call, code] of [
  ['write journal', 'DISK_FULL'],
  ['write journal', 'DISK_IO'],
  ['sync journal/', 'DISK_FULL'],
] as const) {
  scenario(`a log syncs its segment if the journal gets ${code} from ${call}`, async (machine) => {
    await machine.openJournal();
    const a = await machine.log();
    await a.append(1, 2000);
    machine.record();
    machine.failNext(call, code);
    await a.append();
    await machine.advance(5000);
    await a.append();
    await machine.advance(1);
    await a.append();
  });
}

scenario('a group with a rejected frame is not written', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(1);
  const b = await machine.log(1);
  a.wantsUnsyncedFrames = true;
  machine.record();
  machine.failNext('write a/0.log', 'DISK_FULL');
  await machine.call('append to both', () => Promise.all([a.queue(), b.queue()]));
});

scenario('a failed log gets its entries back when it is opened again', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(2);
  machine.failNext('sync a/0.log');
  await a.close();
  machine.record();
  await a.open();
  await machine.closeJournal();
});

scenario('the successor of a destroyed log makes its entries obsolete', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(3);
  await a.destroy();
  machine.record();
  await a.open();
  await a.close();
  await a.open();
  await a.append(1, 2000);
  machine.failNext('remove journal/id');
  await machine.closeJournal();
});

scenario('delayed bytes are written after the delay, with the next block, or before a sync', async (machine) => {
  const a = await delayingLog(machine);
  a.wantsUnsyncedFrames = true;
  machine.record();
  await a.append();
  await machine.advance(99);
  await a.append();
  await machine.advance(1);
  await a.append();
  await a.append(2);
  await machine.advance(100);
  await a.append();
  await a.append(1, 2000);
  await machine.advance(100);
  await a.append();
  await a.close();
});

scenario('a sync does not make an entry obsolete that is still being written', async (machine) => {
  const a = await delayingLog(machine);
  machine.record();
  const release = machine.hold('write journal');
  await a.append();
  await a.truncatePrefix(1);
  await machine.advance(5);
  await release();
  await a.truncatePrefix(6);
});

for (const call of ['write a/0.log', 'sync a/0.log']) {
  scenario(`bytes that are delayed during ${call} are written afterwards`, async (machine) => {
    const a = await delayingLog(machine);
    await a.append();
    machine.record();
    const release = machine.hold(call);
    await a.truncatePrefix(1);
    await a.append();
    await machine.advance(100);
    await release();
    await machine.advance(100);
  });
}

for (const fault of [undefined, 'DISK_FULL', 'DISK_IO'] as const) {
  scenario(`a sync waits for a delayed write that ends with ${fault ?? 'success'}`, async (machine) => {
    const a = await delayingLog(machine);
    await a.append();
    machine.record();
    const release = machine.hold('write a/0.log');
    await machine.advance(100);
    await a.truncatePrefix(1);
    await release(fault);
  });
}

scenario('an offered frame is withdrawn only by a failure of the log', async (machine) => {
  const a = await delayingLog(machine);
  await a.append();
  a.wantsUnsyncedFrames = true;
  machine.record();
  machine.failNext('write journal', 'DISK_FULL');
  machine.failNext('write a/0.log', 'DISK_FULL');
  await a.append();
  await machine.advance(100);
});

scenario('reserved space takes 16 blocks, in writes of up to four', async (machine) => {
  const a = await delayingLog(machine, 4096);
  machine.record();
  await a.append(5);
  await a.append(1, 993);
  for (let round = 0; round < 4; round++) await a.append(1, 992);
  await a.append();
  await a.append(5);
  machine.failNext('write a/0.log', 'DISK_FULL');
  await a.append(1, 2000);
});

scenario('a log on another device gets no reserved space', async (machine) => {
  machine.disk.deviceId = async (path) => path;
  const a = await delayingLog(machine, 4096);
  await a.append(5);
  machine.record();
  await a.append(5);
});

scenario('reserved space stays with a running write while earlier bytes are written', async (machine) => {
  const a = await delayingLog(machine, 4096);
  await a.append(5);
  await a.append(5);
  machine.record();
  const release = machine.hold('write journal');
  await a.append(6);
  await machine.advance(100);
  await release();
  await machine.advance(100);
});

scenario('a roll creates no segment while the journaled frames are being synced', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(3, { segmentBytes: 156 });
  machine.record();
  const release = machine.hold('sync a/0.log');
  await a.append();
  await release();
});

scenario('closing the journal starts no sync until those for a full file have ended', async (machine) => {
  await machine.openJournal();
  await machine.log(1);
  const release = machine.hold('sync a/0.log');
  await writeGroups(machine, await machine.log(), 16);
  machine.record();
  await machine.closeJournal();
  await release();
});

scenario('a delayed write that finds the disk full is repeated after the delay', async (machine) => {
  const a = await delayingLog(machine);
  await a.append();
  machine.record();
  machine.failNext('write a/0.log', 'DISK_FULL');
  await machine.advance(100);
  await machine.advance(100);
});

for (const kind of ['acked', 'os'] as const) {
  scenario(`a mebibyte without a sync starts one only with acked (${kind})`, async (machine) => {
    await machine.openJournal();
    const a = await machine.log(1, { sync: { kind } });
    a.isChecked = false;
    machine.record();
    await a.append(1, 2 ** 20 - 52 - 32);
  });
}
