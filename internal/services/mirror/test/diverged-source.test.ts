import { connect } from '@streambus/client';
import { connectClient, makeDirectory, produceValues, useBroker, valuesFrom } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';
import { config, copyBeyondSnapshot, lostRecords, start } from './reverted-source.ts';

const target = useBroker({ config });

it('notices a source that has other records at the copied offsets in the same leader epoch', async () => {
  using directory = makeDirectory();
  const { mirror, snapshot, port } = await copyBeyondSnapshot(target.client, directory.path, 'epoch');
  {
    await using unreachable = await start(snapshot);
    await unreachable.send('epoch', 'new 1', 'new 2', 'new 3');
  }
  await using _ = await start(snapshot, port);
  await expect.poll(mirror.missing).toContainEqual(lostRecords);
  expect(await valuesFrom(target.client, 'epoch')).toEqual(['shared', 'lost 1', 'lost 2']);
});

it('does not move a group past copied records that the source has replaced', async () => {
  using directory = makeDirectory();
  const { mirror, snapshot, port } = await copyBeyondSnapshot(target.client, directory.path, 'moved');
  await using source = await start(snapshot, port);
  await expect.poll(mirror.missing).toContainEqual(lostRecords);
  await source.send('moved', 'new 1', 'new 2');
  await source.client.admin.setGroupOffsets('moved', [{ topic: 'moved', partition: 0, offset: 3 }]);
  await mirror.missing();
  await using here = connect(target.broker.bootstrap);
  expect(await here.admin.groupOffsets('moved')).toEqual([]);
});

it('does not take a source that ends at the last copied offset for a compared one', async () => {
  using directory = makeDirectory();
  const { mirror, snapshot, port } = await copyBeyondSnapshot(target.client, directory.path, 'short');
  {
    await using unreachable = await start(snapshot);
    await unreachable.send('short', 'new 1');
    await unreachable.client.admin.setGroupOffsets('short', [{ topic: 'short', partition: 0, offset: 2 }]);
  }
  await using _ = await start(snapshot, port);
  await expect.poll(mirror.missing).toContainEqual(expect.stringContaining('may have lost records that were copied'));
  await mirror.missing();
  await using here = connect(target.broker.bootstrap);
  expect(await here.admin.groupOffsets('short')).toEqual([]);
});

it('refuses a failback to a reverted cluster that has a batch across the end of the copied records', async () => {
  using directory = makeDirectory();
  const { mirror, snapshot } = await copyBeyondSnapshot(target.client, directory.path, 'across');
  await mirror.stop({ acceptLoss: true });
  await using reverted = await start(snapshot);
  await using client = await connectClient(reverted.bootstrap);
  const own = ['own 1', 'own 2', 'own 3', 'own 4'];
  await produceValues(client, 'across', own);
  const back = mirrorCalls(client, 'back');
  await back.create(target.broker.bootstrap, 'across', { truncate: 'true' });
  await expect
    .poll(async () => (await back.succeed('list')).problem)
    .toContain('across has other records than the source cluster, in partition 0 from offset 1 or earlier');
  expect(await valuesFrom(client, 'across')).toEqual(['shared', ...own]);
  expect(await back.missing()).toContainEqual(expect.stringContaining('has other records'));

  await reverted.client.admin.deleteTopic('across');
  await back.whenMissing();
  // The last one is the control batch of the stop.
  expect(await valuesFrom(client, 'across')).toEqual(['shared', 'lost 1', 'lost 2', null]);
});

it('names a diverged source in the stop of a paused mirror, although the end offsets are equal', async () => {
  using directory = makeDirectory();
  const { mirror, snapshot, port } = await copyBeyondSnapshot(target.client, directory.path, 'equal');
  await using source = await start(snapshot, port);
  await expect.poll(mirror.missing).toContainEqual(lostRecords);
  await mirror.succeed('pause');
  await source.send('equal', 'new 1', 'new 2');
  const { missing } = await mirror.stop({ acceptLoss: true });
  expect(missing?.map(({ message }) => message)).toContainEqual(lostRecords);
});
