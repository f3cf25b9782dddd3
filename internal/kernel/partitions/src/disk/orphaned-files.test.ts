import { createMetadataStateMachine, type MetadataStateMachine } from '@streambus/metadata';
import { createMemoryDisk, createRecordingLogger, type MemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { reconcileTopicDirectories } from './orphaned-files.ts';
import { ReadAheadDisk } from './read-ahead.ts';

const path = '/data';
const directories = { nodeId: 1, path, topicsDirectory: `${path}/topics`, orphanDirectory: `${path}/orphans` };
const incarnation = 'first';
const topicId = '00000000-0000-4000-8000-000000000001';
const earlierId = '00000000-0000-4000-8000-000000000002';

function createCluster(replicas: readonly (readonly number[])[]): MetadataStateMachine {
  const machine = createMetadataStateMachine();
  const endpoints = [{ listener: 'k', host: 'h', port: 1 }];
  for (const brokerId of [1, 2, 3]) {
    machine.apply({ kind: 'registerBroker', brokerId, incarnation, endpoints });
    machine.apply({ kind: 'unfenceBroker', brokerId, incarnation });
  }
  machine.apply({ kind: 'createTopic', name: 'known', topicId, placement: { kind: 'explicit', replicas } });
  return machine;
}

async function write(disk: MemoryDisk, file: string): Promise<void> {
  await disk.makeDirectory(file.slice(0, file.lastIndexOf('/')));
  const opened = await disk.open(file, 'create');
  await opened.write([Buffer.from('records')], 0);
  await opened.close();
}

async function filesIn(disk: MemoryDisk, directory: string): Promise<string[]> {
  const entries = await disk.list(directory);
  const below = await Promise.all(
    entries.map(async ({ name, kind }) =>
      kind === 'file' ? [name] : (await filesIn(disk, `${directory}/${name}`)).map((file) => `${name}/${file}`),
    ),
  );
  return below.flat();
}

async function tidy(disk: MemoryDisk, machine: MetadataStateMachine): Promise<readonly string[]> {
  const logger = createRecordingLogger();
  await reconcileTopicDirectories(directories, machine.state, {
    disk: new ReadAheadDisk(disk),
    logger,
    memory: { forget: async () => {} },
  });
  return logger.lines.flatMap(({ fields }) => {
    const names = fields['names'] as readonly string[] | undefined;
    return (
      names?.map((name) => `${fields['folder']}/${name}`) ?? [
        String(fields['folder'] ?? fields['aside'] ?? fields['partition']),
      ]
    );
  });
}

it('moves unknown topics aside, including an earlier topic with the same name', async () => {
  const disk = createMemoryDisk({ directories: [directories.topicsDirectory] });
  for (const topic of [`known/${topicId}`, `known/${earlierId}`, `unknown/${earlierId}`]) {
    await write(disk, `${directories.topicsDirectory}/${topic}/0/segment`);
  }
  expect(await tidy(disk, createCluster([[1]]))).toEqual([
    `/data/orphans/known/${earlierId}`,
    `/data/orphans/unknown/${earlierId}`,
  ]);
  expect(await filesIn(disk, path)).toEqual([
    `orphans/known/${earlierId}/0/segment`,
    `orphans/unknown/${earlierId}/0/segment`,
    `topics/known/${topicId}/0/segment`,
  ]);
  expect((await disk.list(directories.topicsDirectory)).map(({ name }) => name)).toEqual(['known']);
});

it('keeps what it has moved aside earlier', async () => {
  const disk = createMemoryDisk({ directories: [directories.topicsDirectory] });
  for (const segment of ['first', 'second']) {
    await write(disk, `${directories.topicsDirectory}/unknown/${earlierId}/0/${segment}`);
    await tidy(disk, createCluster([[1]]));
  }
  expect(await filesIn(disk, directories.orphanDirectory)).toEqual([
    `unknown/${earlierId}/0/first`,
    `unknown/${earlierId}.2/0/second`,
  ]);
});

it('keeps the lost records of a partition that was moved to other brokers', async () => {
  const disk = createMemoryDisk({ directories: [directories.topicsDirectory] });
  const directory = `${directories.topicsDirectory}/known/${topicId}`;
  for (const name of ['0', '0.damaged', '0.lost', '0.lost.2']) await write(disk, `${directory}/${name}/segment`);
  expect(await tidy(disk, createCluster([[2]]))).toEqual(['0', '0']);
  expect(await filesIn(disk, directory)).toEqual(['0.lost/segment', '0.lost.2/segment']);
});

it('accepts a missing directory of a topic beside that of an earlier one', async () => {
  const disk = createMemoryDisk({ directories: [`${directories.topicsDirectory}/known`] });
  expect(await tidy(disk, createCluster([[2]]))).toEqual([]);
});

it('removes partitions that were moved to other brokers, and keeps those without a leader', async () => {
  const disk = createMemoryDisk({ directories: [directories.topicsDirectory] });
  const machine = createCluster([[1], [2], [3]]);
  machine.apply({ kind: 'fenceBroker', brokerId: 3, incarnation });
  const directory = `${directories.topicsDirectory}/known/${topicId}`;
  for (const partition of [0, 1, 2, 3]) await write(disk, `${directory}/${partition}/segment`);
  expect(await tidy(disk, machine)).toEqual(['1']);
  expect(await filesIn(disk, directory)).toEqual(['0/segment', '2/segment', '3/segment']);
});

it('ignores unknown files in every directory, and logs each once', async () => {
  const disk = createMemoryDisk({ directories: [directories.topicsDirectory] });
  const foreign = [
    'notes.txt',
    'topics/.DS_Store',
    'topics/gone/notes.txt',
    `topics/known/${topicId}/.DS_Store`,
    `topics/known/${topicId}/01/notes.txt`,
    'topics/known/backup/0/segment',
    'lost+found/7',
    'topics/lost+found/7',
    'topics/plain-file',
  ];
  for (const file of foreign) await write(disk, `${path}/${file}`);
  await write(disk, `${path}/broker-2/broker.json`);
  await write(disk, `${path}/remote-cache/1`);
  await write(disk, `${directories.topicsDirectory}/known/${topicId}/0/segment`);
  const before = await filesIn(disk, path);
  const named = [
    'notes.txt',
    'topics/.DS_Store',
    'topics/gone/notes.txt',
    'topics/known/backup',
    `topics/known/${topicId}/.DS_Store`,
    `topics/known/${topicId}/01`,
    'topics/plain-file',
  ];
  expect([...(await tidy(disk, createCluster([[1]])))].sort()).toEqual(named.map((name) => `${path}/${name}`).sort());
  expect(await filesIn(disk, path)).toEqual(before);
});

it.each(['list', 'rename', 'makeDirectory', 'remove'] as const)(
  'continues with the other directories when %s is not permitted in one',
  async (operation) => {
    const disk = createMemoryDisk({ directories: [directories.topicsDirectory] });
    for (const topic of ['closed', 'open'])
      await write(disk, `${directories.topicsDirectory}/${topic}/${earlierId}/0/segment`);
    disk.failNext({ operation, code: 'DISK_DENIED', pathIncludes: '/closed' });
    const named = await tidy(disk, createCluster([[1]]));
    expect(named).toContain(`/data/orphans/open/${earlierId}`);
    expect(named.filter((name) => name.startsWith(`${directories.topicsDirectory}/closed`))).toHaveLength(1);
    expect((await filesIn(disk, path)).filter((file) => file.includes('closed'))).toHaveLength(1);
  },
);

it('keeps a topic in the directory of a name that differs in case, where the file system ignores case', async () => {
  const disk = createMemoryDisk({ fileSystem: 'ntfs', directories: [directories.topicsDirectory] });
  await write(disk, `${directories.topicsDirectory}/Known/${earlierId}/0/segment`);
  await write(disk, `${directories.topicsDirectory}/known/${topicId}/0/segment`);
  await tidy(disk, createCluster([[1]]));
  expect(await filesIn(disk, path)).toEqual([
    `orphans/Known/${earlierId}/0/segment`,
    `topics/Known/${topicId}/0/segment`,
  ]);
});

it('moves a copy under a name that differs in case aside, where the file system does not ignore case', async () => {
  const disk = createMemoryDisk({ fileSystem: 'posix', directories: [directories.topicsDirectory] });
  for (const name of ['Known', 'known'])
    await write(disk, `${directories.topicsDirectory}/${name}/${topicId}/0/segment`);
  await tidy(disk, createCluster([[1]]));
  expect(await filesIn(disk, path)).toEqual([
    `orphans/Known/${topicId}/0/segment`,
    `topics/known/${topicId}/0/segment`,
  ]);
});
