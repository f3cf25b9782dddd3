import { scenariosOf } from './support/scenarios.ts';

const scenario = scenariosOf('append');
const os = { sync: { kind: 'os' } } as const;
const interval = { sync: { kind: 'interval', intervalMs: 100 }, segmentBytes: 1000 } as const;

scenario('the checkpoint names a segment before a frame in it is acknowledged', async (machine) => {
  machine.record();
  const a = await machine.log(2);
  await a.append(2);
  await a.close();
});

scenario('the checkpoint allows lost writes before the first unsynced one', async (machine) => {
  const a = await machine.log(0, os);
  machine.record();
  await a.append(2);
  await a.append(2);
  await a.flush();
  await a.flush();
});

scenario('a sync follows after the interval or its bytes, whichever is first', async (machine) => {
  const a = await machine.log(1, { ...interval, sync: { ...interval.sync, intervalBytes: 156 } });
  machine.record();
  await machine.advance(99);
  await a.append();
  await machine.advance(1);
  await a.append();
  await machine.advance(50);
  await a.append(2);
  await a.append();
  await machine.advance(99);
  await machine.advance(1);
});

for (const options of [os, interval]) {
  scenario(`with ${options.sync.kind}, a write during a sync needs the next sync`, async (machine) => {
    const a = await machine.log(1, options);
    machine.record();
    const release = machine.hold('sync a/0.log');
    await a.flush();
    await a.append();
    await machine.advance(5);
    await release();
    await a.flush();
  });
}

scenario('flushes that arrive during a sync share the next one', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  const release = machine.hold('sync a/0.log');
  await a.flush();
  await a.flush();
  await a.append();
  await a.flush();
  await a.flush();
  await release();
});

scenario('a sync does not cover segments that are created while it runs', async (machine) => {
  const a = await machine.log(2, os);
  machine.record();
  const release = machine.hold('sync a/0.log');
  await a.flush();
  await a.append(5);
  await a.checkpoint();
  await release();
});

scenario('a flush waits for a running write, and not for later frames', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  const releaseFirst = machine.hold('write a/0.log');
  await a.append();
  await a.flush();
  const releaseSecond = machine.hold('write a/0.log');
  await a.append();
  await releaseFirst();
  await releaseSecond();
});

scenario('a segment is named in the checkpoint only after its earlier writes are synced', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  const release = machine.hold('sync a/0.log');
  await a.configure({ sync: { kind: 'acked' } });
  await a.checkpoint();
  await a.append();
  await release();
});

scenario('the checkpoint promises order only when all unordered writes are synced', async (machine) => {
  const a = await machine.log(1, { segmentBytes: 1000 });
  machine.record();
  await a.configure(os);
  await a.append();
  const release = machine.hold('sync a/0.log');
  await a.configure({ sync: { kind: 'acked' } });
  await a.append();
  await a.checkpoint();
  await release();
  await a.append();
});

scenario('frames that were accepted with acked become durable after a change of the policy', async (machine) => {
  const a = await machine.log(1);
  machine.record();
  const release = machine.hold('write a/0.log');
  await a.append();
  await a.append();
  await a.configure(os);
  await release();
});

scenario('a new interval covers earlier writes', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  await a.configure(interval);
  await machine.advance(100);
});

for (const kind of ['acked', 'os'] as const) {
  scenario(`with ${kind}, the recovery point follows after checkpointBytes`, async (machine) => {
    const a = await machine.log(1, { sync: { kind }, segmentBytes: 1000, checkpointBytes: 104 });
    await a.flush();
    await a.checkpoint();
    machine.record();
    for (let round = 0; round < 3; round++) {
      await a.append();
      await a.flush();
    }
  });
}

scenario('the next write adds a synced segment to the checkpoint, whatever checkpointBytes is', async (machine) => {
  const a = await machine.log(1, { ...os, checkpointBytes: 1000 });
  await a.flush();
  machine.record();
  await a.append();
  await a.append();
});

scenario('a write that needs a checkpoint first does not use the open file before that', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(1);
  await a.configure(interval);
  machine.record();
  await a.append();
});

scenario('a checkpoint does not count frames that became durable while it was saved', async (machine) => {
  const a = await machine.log(1);
  machine.record();
  const release = machine.hold('sync a/log-checkpoint');
  await a.checkpoint();
  await a.append();
  await a.close();
  await release();
  await a.open();
});

scenario('a checkpoint that is requested during a save gets its own', async (machine) => {
  const a = await machine.log(1);
  machine.record();
  const release = machine.hold('sync a/log-checkpoint');
  await a.checkpoint();
  await a.append();
  await a.checkpoint();
  await a.checkpoint();
  await release();
});

scenario('a failed checkpoint does not stop the log', async (machine) => {
  const a = await machine.log(1, os);
  machine.record();
  machine.failNext('create a/log-checkpoint');
  await a.flush();
  machine.failNext('create a/log-checkpoint');
  await a.checkpoint();
  machine.failNext('create a/log-checkpoint');
  await a.close();
  await a.open();
});

scenario('a segment is rolled at exactly its maximum age', async (machine) => {
  const a = await machine.log(1, { ...interval, segmentAgeMs: 10 });
  machine.record();
  await machine.advance(9);
  await a.append();
  await machine.advance(1);
  await a.append();
});

scenario('leftovers with the name of a new segment are emptied durably', async (machine) => {
  const a = await machine.log(3);
  for (const name of ['3.log', '3.index', '3.timeindex'])
    machine.disk.put(a.path(name), machine.disk.bytesOf(a.path('0.log')));
  machine.record();
  await a.append();
});

scenario('a segment that could not be created leaves no file open', async (machine) => {
  const a = await machine.log(3);
  machine.record();
  machine.failNext('size a/3.log');
  await a.append();
  await a.close();
});

scenario('a long index is written before the next frames', async (machine) => {
  const a = await machine.log(511, { segmentBytes: 100_000, indexIntervalBytes: 1, checkpointBytes: 512 * 52 });
  a.isChecked = false;
  machine.record();
  await a.append();
});

scenario('frames are rejected only when their bytes are durably gone', async (machine) => {
  const a = await machine.log(1);
  machine.record();
  const release = machine.hold('write a/0.log');
  await a.append(2);
  await a.append();
  await release('DISK_FULL');
});

for (const call of ['truncate', 'sync']) {
  scenario(`the log fails if it cannot ${call} after a rejected write`, async (machine) => {
    const a = await machine.log(1);
    machine.record();
    machine.failNext('write a/0.log', 'DISK_FULL');
    machine.failNext(`${call} a/0.log`);
    await a.append(2);
  });
}

scenario('a write is repeated only if the disk was full and the owner has made room', async (machine) => {
  const results = [true, false];
  machine.share({
    makeRoom: async (isReserved) => {
      machine.note(`! makeRoom(${isReserved})`);
      return results.shift() ?? Promise.reject(new Error('no room'));
    },
  });
  const a = await machine.log(1);
  machine.record();
  for (const code of ['DISK_TOO_MANY_FILES', 'DISK_FULL', 'DISK_FULL', 'DISK_FULL'] as const) {
    machine.failNext('write a/0.log', code);
    await a.append();
  }
});

scenario('a segment that a full disk has refused is created when the owner has made room', async (machine) => {
  machine.disk.put('/reserve', Uint8Array.of(1));
  machine.share({ makeRoom: () => machine.disk.remove('/reserve').then(() => true) });
  const a = await machine.log(3);
  machine.record();
  machine.failNext('create a/3.log', 'DISK_FULL');
  await a.append();
});

scenario('nothing is acknowledged or changed after a failed sync', async (machine) => {
  const a = await machine.log(2, os);
  machine.record();
  const release = machine.hold('sync a/0.log');
  await a.flush();
  await a.flush();
  await release('DISK_IO');
  await a.flush();
  await a.append();
  await a.call('whenDurable(2)', () => a.log.whenDurable(2));
  await a.truncatePrefix(1);
  await a.truncateSuffix(1);
  await a.reset(9);
  await a.retain({ roll: true });
  await a.rewrite(0, 2);
  await a.close();
  await a.open();
});

for (const fault of [undefined, 'DISK_FULL'] as const) {
  scenario(`a write that ends with ${fault ?? 'success'} after a failed sync is not acknowledged`, async (machine) => {
    const a = await machine.log(1, os);
    machine.record();
    const releaseSync = machine.hold('sync a/0.log');
    await a.flush();
    const releaseWrite = machine.hold('write a/0.log');
    await a.append();
    await a.append();
    await releaseSync('DISK_IO');
    await releaseWrite(fault);
    await a.flush();
  });
}

scenario('nothing is written to a new segment after the sync of the last one has failed', async (machine) => {
  const a = await machine.log(3, os);
  machine.record();
  const releaseSync = machine.hold('sync a/0.log');
  const releaseCreate = machine.hold('create a/3.log');
  await a.append();
  await releaseSync('DISK_IO');
  await releaseCreate();
});

scenario('no frame is acknowledged while the name of its segment is not durable', async (machine) => {
  const a = await machine.log(3);
  machine.record();
  machine.failNext('sync a/$', 'DISK_FULL');
  await a.append();
  await a.append();
});

scenario('a log that is declared new creates its directory durably with the first frame', async (machine) => {
  const a = await machine.log(0, { isNew: true });
  a.options = { ...a.options, isNew: false };
  machine.record();
  await a.append();
});
