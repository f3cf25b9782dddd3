import type { Machine } from './support/machine.ts';
import { scenariosOf } from './support/scenarios.ts';
import type { TrackedLog } from './support/tracked-log.ts';

const scenario = scenariosOf('replay');
const expectsLog = (): boolean => true;

/** Loses power while only the journal has the frames of two logs. */
async function crashedLogs(machine: Machine): Promise<[TrackedLog, TrackedLog]> {
  await machine.openJournal();
  const [a, b] = [await machine.log(1), await machine.log(1)];
  await a.append();
  machine.losePower();
  return [a, b];
}

/** Removes the directory of a log. @returns a function that brings it back */
function unmount(machine: Machine, log: TrackedLog): () => void {
  const restore = machine.disk.hide(`/logs/${log.name}`);
  log.isChecked = false;
  return () => {
    restore(machine.disk);
    log.isChecked = true;
    machine.note(`- ${log.name} is back`);
  };
}

scenario('the journal is removed only after its entries are synced in their segments', async (machine) => {
  const [a] = await crashedLogs(machine);
  machine.record();
  await machine.openJournal();
  await a.open();
  machine.kill();
  await machine.openJournal();
});

scenario('only needed entries are replayed, each at its position', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(3);
  const b = await machine.log(2);
  await a.truncateSuffix(1);
  await b.truncateSuffix(1);
  await a.append();
  await a.append(1, 2000);
  await a.append();
  machine.losePower();
  machine.record();
  await machine.openJournal();
});

scenario('the mark of an earlier journal makes no entry obsolete', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(2);
  await a.append();
  await a.truncatePrefix(1);
  machine.losePower();
  await machine.openJournal();
  await a.open();
  await a.append();
  machine.losePower();
  machine.record();
  await machine.openJournal();
});

scenario('entries are dropped for a reset only when that is durable', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(2);
  machine.hold('sync a/$');
  await a.reset(9);
  machine.kill();
  machine.record();
  await machine.openJournal();
});

for (const [call, code] of [
  ['sync a/0.log', 'DISK_IO'],
  ['write a/0.log', 'DISK_FULL'],
  ['open a/log-checkpoint', 'DISK_DENIED'],
] as const) {
  scenario(`a replay loses nothing if ${call} fails with ${code}`, async (machine) => {
    await crashedLogs(machine);
    machine.record();
    machine.failNext(call, code);
    await machine.openJournal({ lock: true });
  });
}

scenario('a journal that cannot be replayed is set aside durably', async (machine) => {
  const [a] = await crashedLogs(machine);
  a.isChecked = false;
  machine.record();
  machine.failNext('open a/0.log', 'DISK_DENIED');
  await machine.openJournal({ strict: false });
  machine.kill();
  await machine.openJournal();
});

scenario('a log with a damaged checkpoint gets its entries', async (machine) => {
  const [a] = await crashedLogs(machine);
  a.isChecked = false;
  machine.disk.put(a.path('log-checkpoint'), Uint8Array.of(1));
  machine.record();
  await machine.openJournal();
  await a.open();
});

scenario(
  'entries of missing logs are listed before the journal is renamed, and replayed before they leave the list',
  async (machine) => {
    const [a, b] = await crashedLogs(machine);
    const [bringBackA, bringBackB] = [unmount(machine, a), unmount(machine, b)];
    machine.record();
    await machine.openJournal({ expectsLog });
    machine.kill();
    await machine.openJournal({ expectsLog });
    bringBackA();
    await a.open();
    machine.kill();
    bringBackB();
    await machine.openJournal({ expectsLog });
  },
);

for (const change of ['append', 'reset'] as const) {
  scenario(`kept entries are durably discarded before ${change} changes their log`, async (machine) => {
    const [a] = await crashedLogs(machine);
    unmount(machine, a);
    await machine.openJournal({ expectsLog });
    machine.record();
    await a.open();
    machine.failNext('sync journal/', 'DISK_FULL');
    await a[change](1);
    await a[change](1);
  });
}

scenario('kept entries are durably discarded before a truncation', async (machine) => {
  await machine.openJournal();
  const a = await machine.log(4, { segmentBytes: 156 });
  machine.losePower();
  a.isChecked = false;
  for (const name of ['3.log', 'log-checkpoint']) machine.disk.put(a.path(name), undefined);
  await machine.openJournal({ expectsLog });
  await a.open();
  machine.record();
  await a.truncateSuffix(1);
});

scenario('a journal that was listed and not yet renamed is kept by the next start', async (machine) => {
  const [a] = await crashedLogs(machine);
  const bringBack = unmount(machine, a);
  machine.hold('rename journal/id.0');
  await machine.openJournal({ expectsLog });
  machine.kill();
  machine.record();
  await machine.openJournal({ expectsLog });
  const last = machine.journal?.lastKeptFrames('/logs/a');
  machine.note(`- the last kept frame has offset ${last?.[23]}`);
  bringBack();
  await a.open();
});

scenario('a journal with a damaged group is replayed and set aside', async (machine) => {
  const [, b] = await crashedLogs(machine);
  b.isChecked = false;
  const path = `/journal/${(await machine.disk.list('/journal'))[0]?.name}`;
  machine.disk.put(path, machine.disk.bytesOf(path).fill(0, 8192, 8200));
  machine.record();
  await machine.openJournal();
});

scenario('entries are kept only while their log is expected', async (machine) => {
  for (const log of await crashedLogs(machine)) unmount(machine, log);
  machine.record();
  await machine.openJournal({ expectsLog: (name) => name === 'a' });
  machine.kill();
  await machine.openJournal();
});
