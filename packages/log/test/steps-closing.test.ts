import { scenariosOf } from './support/scenarios.ts';

const scenario = scenariosOf('closing');
const os = { sync: { kind: 'os' } } as const;

scenario('closing writes and syncs the queue before it releases the lock', async (machine) => {
  const a = await machine.log(1, { ...os, lock: true });
  machine.record();
  const release = machine.hold('write a/0.log');
  await a.append();
  await a.append();
  await a.close();
  await a.append();
  await a.call('whenDurable(3)', () => a.log.whenDurable(3));
  await release();
  await a.checkpoint();
  await a.retain({});
  await a.truncatePrefix(1);
  await a.truncateSuffix(1);
  await a.reset(1);
  await a.rewrite(0, 3);
});

scenario('closing reports a failed sync, and leaves no mark', async (machine) => {
  const a = await machine.log(1, { ...os, lock: true });
  machine.record();
  machine.failNext('sync a/0.log');
  await a.close('state');
  await a.open();
});

scenario('the closing mark is written only if the end or the note has changed', async (machine) => {
  machine.share();
  const a = await machine.log(1);
  machine.record();
  await a.close('one');
  await a.open();
  await a.close();
  await a.open();
  await a.close('two');
  await a.open();
  await a.checkpoint();
  await a.close();
  await a.open();
});

scenario('the closing mark refers to a checkpoint that was being saved', async (machine) => {
  machine.share();
  const a = await machine.log(1);
  machine.record();
  const release = machine.hold('sync a/log-checkpoint');
  await a.checkpoint();
  await a.append();
  await a.close('state');
  await release();
  await a.open();
});

scenario('the closing mark keeps the order that the checkpoint promises', async (machine) => {
  machine.share();
  const a = await machine.log(1, os);
  await a.configure({ sync: { kind: 'acked' } });
  machine.record();
  await a.close();
});

for (const change of ['append', 'truncateSuffix', 'reset'] as const) {
  scenario(`${change} clears the note`, async (machine) => {
    machine.share();
    const a = await machine.log(2);
    await a.close('state');
    await a.open();
    await a[change](1);
    machine.record();
    await a.close();
    await a.open();
  });
}

scenario('the note is lost if frames follow the closing mark', async (machine) => {
  machine.share();
  const a = await machine.log(1);
  await a.close('state');
  await a.open();
  await a.append();
  machine.kill();
  machine.record();
  await a.open();
});

scenario('a closing mark is removed before its checkpoint is saved again', async (machine) => {
  machine.share();
  const a = await machine.log(1);
  await a.checkpoint();
  await a.append();
  await a.close();
  await a.open();
  machine.record();
  await a.truncateSuffix(1);
  await a.close();
  await a.open();
});

for (const event of ['a write', 'a failure', 'the closing']) {
  scenario(`a reader that waits at the end hears of ${event}`, async (machine) => {
    const a = await machine.log(1, os);
    await a.flush();
    machine.record();
    await a.call('follow(1)', async () => (await a.log.follow(1).next()).value?.firstOffset ?? 'done');
    if (event === 'a failure') machine.failNext('write a/0.log');
    await (event === 'the closing' ? a.close() : a.append());
  });
}

scenario('a disk that writes whole files gets the closing mark in one call', async (machine) => {
  const writeFile = async (path: string, bytes: Uint8Array): Promise<void> => {
    await machine.disk.stat(path);
    machine.disk.put(path, bytes);
    machine.note(`writeFile ${path}`);
  };
  machine.share({ disk: Object.assign(machine.disk, { writeFile }) });
  const a = await machine.log(1);
  machine.record();
  await a.close('state');
  await a.open();
});

scenario('a log is opened again only when its closing has ended', async (machine) => {
  machine.share();
  const a = await machine.log(1, os);
  machine.record();
  const release = machine.hold('sync a/0.log');
  await a.close();
  await a.open();
  await release();
});

scenario('destroying a closed log whose directory is gone takes no lock', async (machine) => {
  const a = await machine.log(1, { lock: true });
  await a.close();
  machine.disk.hide('/logs/a');
  a.isChecked = false;
  machine.record();
  await a.destroy();
});

scenario('an empty log leaves no files', async (machine) => {
  machine.record();
  const a = await machine.log();
  await a.close('state');
  await a.open();
  await a.destroy();
});

for (const [lock, recursive] of [
  [false, false],
  [false, true],
  [true, false],
  [true, true],
] as const) {
  scenario(`destroying is durable (lock: ${lock}, recursive: ${recursive})`, async (machine) => {
    const a = await machine.log(4, { ...os, lock });
    if (lock) machine.disk.put(a.path('other'), Uint8Array.of(1));
    machine.record();
    await a.destroy(recursive);
    await a.destroy(recursive);
  });
}

for (const call of ['write a/0.log', 'sync a/0.log', 'sync a/log-checkpoint']) {
  scenario(`destroying waits for ${call}`, async (machine) => {
    const a = await machine.log(1, os);
    const release = machine.hold(call);
    await a.append();
    await a.flush();
    await a.append();
    machine.record();
    await a.destroy(true);
    await release();
  });
}

scenario('destroying can be repeated after a failure, with the lock', async (machine) => {
  const a = await machine.log(1, { lock: true });
  machine.record();
  machine.failNext('remove a/0.log');
  await a.destroy();
  await a.destroy();
});

scenario('a failed opening releases the lock', async (machine) => {
  const a = await machine.log(1, { lock: true });
  await a.close();
  machine.record();
  machine.failNext('read a/log-checkpoint');
  await a.open();
  machine.failNext('open a/log-checkpoint');
  await a.open();
  await a.open();
});

scenario('a log claims its directory for the journal before it looks for another writer', async (machine) => {
  const a = await machine.log(1, { lock: true });
  machine.record();
  await machine.openJournal({ lock: true });
  await a.open({ lock: false });
  await a.close();
  machine.failNext('read a/log-checkpoint');
  await a.open();
  machine.failNext('write a/lock.journal');
  await a.open();
  machine.failNext('write a/lock.journal', 'DISK_FULL');
  await a.open();
  await a.close();
  await machine.closeJournal();
});

scenario('a failed log leaves the claim to its successor', async (machine) => {
  await machine.openJournal({ lock: true });
  const a = await machine.log(1);
  machine.failNext('write a/0.log');
  await a.append();
  const failed = a.log;
  await a.open();
  machine.record();
  await machine.call('failed.close()', () => failed.close());
  machine.failNext('remove a/lock.journal');
  await a.close();
  await a.open({ lock: true });
});

scenario('a new log is claimed before its first file, also after a failed attempt', async (machine) => {
  await machine.openJournal({ lock: true });
  const a = await machine.log();
  machine.record();
  machine.failNext('create a/lock.journal', 'DISK_TOO_MANY_FILES');
  await a.checkpoint();
  await a.checkpoint();
});
