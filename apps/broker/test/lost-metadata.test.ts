import { type Disk, readWholeFile, replaceFile } from '@streambus/runtime';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Machines } from './machines.ts';

/** The files under a directory, by path. */
async function filesIn(disk: Disk, directory: string): Promise<ReadonlyMap<string, Uint8Array>> {
  const files = new Map<string, Uint8Array>();
  for (const { name, kind } of await disk.list(directory)) {
    const path = `${directory}/${name}`;
    if (kind === 'directory') for (const [inner, content] of await filesIn(disk, path)) files.set(inner, content);
    else files.set(path, (await readWholeFile(disk, path)).slice());
  }
  return files;
}

async function putBack(disk: Disk, files: ReadonlyMap<string, Uint8Array>): Promise<void> {
  for (const [path, content] of files) {
    await disk.makeDirectory(path.slice(0, path.lastIndexOf('/')));
    await replaceFile(disk, path, content);
  }
}

let machines: Machines;
/** Broker 3's raft directory just after the cluster was founded, and its whole data directory when it stopped. */
let early: ReadonlyMap<string, Uint8Array>;
let whole: ReadonlyMap<string, Uint8Array>;

beforeAll(async () => {
  machines = new Machines();
  await Promise.all([1, 2, 3].map((id) => machines.start(id)));
  early = await filesIn(machines.diskOf(3), '/data/raft');
  // A restart adds entries to every broker's metadata log, so that the early copy is outdated.
  await machines.lose(2, 'none');
  await machines.start(2);
  // The others recognize the copy by a mark that it lacks, and a node adds one only every two seconds.
  const marksFile = '/data/raft/peers-marks';
  const earlyMarks = Buffer.from(early.get(marksFile) ?? []).toString();
  const knowsLaterMark = async (id: number): Promise<boolean> => {
    const marks = Buffer.from(await readWholeFile(machines.diskOf(id), marksFile)).toString();
    const [, mark] = /"3":("[^"]+")/.exec(marks) ?? [];
    return mark !== undefined && !earlyMarks.includes(mark);
  };
  for (const id of [1, 2]) await vi.waitFor(async () => expect(await knowsLaterMark(id)).toBe(true), 120_000);
  await machines.lose(3, 'none');
  whole = await filesIn(machines.diskOf(3), '/data');
});
afterAll(() => machines?.[Symbol.asyncDispose]());

it.each([
  ['is gone', (disk: Disk) => disk.remove('/data/raft'), 'has no identity file'],
  ['is gone with everything else', (disk: Disk) => disk.remove('/data'), 'votes and acknowledged entries are lost'],
  ['has no log', (disk: Disk) => disk.remove('/data/raft/log'), 'has an identity file and no log'],
  [
    'is an older copy',
    async (disk: Disk) => {
      await disk.remove('/data/raft');
      await putBack(disk, early);
    },
    'an older copy',
  ],
])('a broker whose raft directory %s refuses to start, and names the remedy', async (_, damage, why) => {
  const disk = machines.diskOf(3);
  await damage(disk);
  const refusal = await machines.start(3).then(
    () => expect.unreachable('it has started'),
    (error: Error) => error,
  );
  expect(refusal).toMatchObject({ code: 'BROKER_METADATA_LOST' });
  expect(refusal.message).toContain(why);
  expect(refusal.message).toMatch(
    /run "streambus cluster replace 3 --bootstrap HOST:PORT".*empty data.dir and --join 127\S+:9093/,
  );
  await disk.remove('/data');
  await putBack(disk, whole);
});

it('the broker starts again once its data directory is restored', async () => {
  await expect(machines.start(3)).resolves.toBeUndefined();
});
