import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { type AddressInfo, createConnection, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { connect } from '@streambus/client';
import { apis } from '@streambus/kafka';
import { connectClient, makeDirectory, useBroker, valuesFrom } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { mirrorCalls } from './mirror-calls.ts';
import { config, copyBeyondSnapshot, lostRecords, start } from './reverted-source.ts';

const target = useBroker({ config: { ...config, logCleanerBackoffMs: 50 } });

it('does not move a group in a partition whose last batch did not fit into a response', async () => {
  using directory = makeDirectory();
  const [data, snapshot] = [join(directory.path, 'data'), join(directory.path, 'snapshot')];
  // More partitions than catch up at a time: the others are asked only for their end offsets.
  const partitions = [0, 1, 2, 3, 4, 5];
  const fill = async ({ client }: Awaited<ReturnType<typeof start>>, ...values: readonly string[]) => {
    for (const value of values)
      await Promise.all(partitions.map((partition) => client.send('wide', { partition, value })));
  };
  await using standby = await start(join(directory.path, 'standby'));
  await using client = await connectClient(standby.bootstrap);
  const mirror = mirrorCalls(client, 'wide');
  {
    await using source = await start(data);
    await source.client.admin.createTopic('wide', { partitions: partitions.length });
  }
  cpSync(data, snapshot, { recursive: true });
  {
    await using source = await start(data);
    await fill(source, 'lost');
    await mirror.create(source.bootstrap, 'wide', { groups: 'wide' });
    await mirror.whenMissing();
  }
  await mirror.succeed('pause');
  await using source = await start(snapshot);
  await fill(source, 'new 1', 'new 2');
  await source.client.admin.setGroupOffsets(
    'wide',
    partitions.map((partition) => ({ topic: 'wide', partition, offset: 2 })),
  );
  // The first response uses up this limit for minutes.
  const configs = [{ name: 'mirror.throttled.rate', configOperation: 0, value: '1' }];
  const resources = [{ resourceType: 4, resourceName: '', configs }];
  await client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
  await mirror.succeed('alter', { 'bootstrap.servers': source.bootstrap });
  await mirror.succeed('resume');
  await expect.poll(mirror.missing).toContainEqual(lostRecords);
  await mirror.missing();
  expect(await standby.client.admin.groupOffsets('wide')).toEqual([]);
});

it('notices a source that was replaced while a throttled copy sent no requests', async () => {
  using directory = makeDirectory();
  const [data, snapshot] = [join(directory.path, 'data'), join(directory.path, 'snapshot')];
  await using standby = await start(join(directory.path, 'standby'));
  await using client = await connectClient(standby.bootstrap);
  const mirror = mirrorCalls(client, 'slow');
  const throttle = (value: string) => {
    const configs = [{ name: 'mirror.throttled.rate', configOperation: 0, value }];
    const resources = [{ resourceType: 4, resourceName: '', configs }];
    return client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
  };
  {
    await using source = await start(data);
    await source.client.admin.createTopic('slow', { partitions: 1 });
  }
  cpSync(data, snapshot, { recursive: true });
  let port: number;
  {
    await using source = await start(data);
    port = source.port;
    // Each record fills a response, and the first one uses up this limit for days.
    await source.send('slow', 'x'.repeat(600_000), 'x'.repeat(600_000));
    await throttle('1');
    await mirror.create(source.bootstrap, 'slow', { groups: 'slow' });
    await mirror.whenMissing('slow-0: offsets 1 to 1 are not copied');
  }
  {
    await using unreachable = await start(snapshot);
    await unreachable.send('slow', 'new 1', 'new 2');
    await unreachable.client.admin.setGroupOffsets('slow', [{ topic: 'slow', partition: 0, offset: 2 }]);
  }
  await using _ = await start(snapshot, port);
  await expect.poll(mirror.missing).toContainEqual(expect.stringContaining('slow-0 may have other records'));
  expect(await standby.client.admin.groupOffsets('slow')).toEqual([]);
  await throttle('-1');
  await expect.poll(mirror.missing).toContainEqual(lostRecords);
});

/** A proxy for a machine that loses power: a client learns that its connection is gone only when it sends something. */
async function silentProxy() {
  const clients = new Set<Socket>();
  const proxy = { brokerPort: 0 };
  const server = createServer((client) => {
    clients.add(client);
    const broker = createConnection(proxy.brokerPort, '127.0.0.1');
    let isWaiting = false;
    client.on('error', () => {}).on('close', () => broker.destroy());
    client.on('data', (bytes) => {
      isWaiting = true;
      if (broker.writable) broker.write(bytes);
      else client.destroy();
    });
    broker.on('error', () => {}).on('close', () => isWaiting && client.destroy());
    broker.on('data', (bytes) => {
      isWaiting = false;
      client.write(bytes);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return Object.assign(proxy, {
    port: (server.address() as AddressInfo).port,
    [Symbol.dispose]() {
      for (const client of clients) client.destroy();
      server.close();
    },
  });
}

it('does not trust a comparison over a connection that is half-open', async () => {
  using directory = makeDirectory();
  using proxy = await silentProxy();
  const advertisedListeners = [{ name: 'PLAINTEXT', host: '127.0.0.1', port: proxy.port }];
  const startSource = async (name: string) => {
    const source = await start(join(directory.path, name), 0, { advertisedListeners });
    proxy.brokerPort = source.port;
    return source;
  };
  // The first record uses up this limit for days.
  await using standby = await start(join(directory.path, 'standby'), 0, { mirrorThrottledRate: 1 });
  await using client = await connectClient(standby.bootstrap);
  const mirror = mirrorCalls(client, 'idle');
  {
    await using source = await startSource('data');
    await source.client.admin.createTopic('idle', { partitions: 1 });
  }
  cpSync(join(directory.path, 'data'), join(directory.path, 'snapshot'), { recursive: true });
  {
    await using source = await startSource('data');
    await source.send('idle', 'x'.repeat(600_000), 'x'.repeat(600_000));
    await mirror.create(`127.0.0.1:${proxy.port}`, 'idle', { groups: 'idle' });
    await mirror.whenMissing('idle-0: offsets 1 to 1 are not copied');
  }
  await using reverted = await startSource('snapshot');
  await reverted.send('idle', 'new');
  await expect.poll(mirror.missing).toContainEqual(expect.stringContaining('has not compared its last batch'));
  await reverted.client.admin.setGroupOffsets('idle', [{ topic: 'idle', partition: 0, offset: 1 }]);
  expect(await mirror.missing()).toContainEqual(expect.stringContaining('idle-0 may have other records'));
  expect(await standby.client.admin.groupOffsets('idle')).toEqual([]);
});

it.each([
  { what: 'the same', name: 'data', isStopped: true, offsets: [{ offset: 4 }] },
  { what: 'a reverted', name: 'snapshot', isStopped: false, offsets: [] },
])('compares $what source again after an interrupted stop and a restart', async ({ name, isStopped, offsets }) => {
  using directory = makeDirectory();
  let port: number;
  {
    await using standby = await start(join(directory.path, 'standby'));
    await using client = await connectClient(standby.bootstrap);
    const copied = await copyBeyondSnapshot(client, directory.path, 'halted');
    port = copied.port;
    await using _ = await start(join(directory.path, 'data'), port);
    await copied.mirror.whenMissing();
    await copied.mirror.interruptStop();
  }
  await using source = await start(join(directory.path, name), port);
  if (name === 'snapshot') await source.send('halted', 'new 1', 'new 2');
  await source.client.admin.setGroupOffsets('halted', [{ topic: 'halted', partition: 0, offset: 3 }]);
  await using standby = await start(join(directory.path, 'standby'));
  await using client = await connectClient(standby.bootstrap);
  const mirror = mirrorCalls(client, 'halted');
  // The new leader has no running copy, and reports the partition as paused.
  await expect.poll(mirror.missing).toContainEqual(expect.stringContaining('halted-0 may have other records'));
  expect(await mirror.missing()).toContainEqual(expect.stringContaining('has not compared its last batch'));
  expect(await mirror.stop()).toMatchObject({ isStopped });
  expect(await standby.client.admin.groupOffsets('halted')).toMatchObject(offsets);
});

it('does not resume when the source has deleted the records that differ', async () => {
  using directory = makeDirectory();
  const { mirror, snapshot, port } = await copyBeyondSnapshot(target.client, directory.path, 'resumed');
  await using source = await start(snapshot, port);
  await expect.poll(mirror.missing).toContainEqual(lostRecords);
  await source.send('resumed', 'new 1', 'new 2', 'new 3');
  await source.client.admin.deleteRecords([{ topic: 'resumed', partition: 0, offset: 3 }]);
  expect(await mirror.stop()).toMatchObject({ isStopped: false });
  expect(await valuesFrom(target.client, 'resumed')).toEqual(['shared', 'lost 1', 'lost 2']);
});

it('remembers a diverged source across a pause, until it has the copied batch again', async () => {
  using directory = makeDirectory();
  const { mirror, snapshot, port } = await copyBeyondSnapshot(target.client, directory.path, 'paused');
  {
    await using source = await start(snapshot, port);
    await expect.poll(mirror.missing).toContainEqual(lostRecords);
    await mirror.succeed('pause');
    await source.send('paused', 'new 1', 'new 2', 'new 3');
    await source.client.admin.deleteRecords([{ topic: 'paused', partition: 0, offset: 3 }]);
    await mirror.succeed('resume');
    expect(await mirror.stop()).toMatchObject({ isStopped: false });
    expect(await valuesFrom(target.client, 'paused')).toEqual(['shared', 'lost 1', 'lost 2']);
  }
  await using original = await start(join(directory.path, 'data'), port);
  await mirror.succeed('pause');
  await mirror.succeed('resume');
  await mirror.whenMissing();
  // The doubt is gone, so the next leader needs no batch to compare.
  await mirror.succeed('pause');
  await original.client.admin.deleteRecords([{ topic: 'paused', partition: 0, offset: 3 }]);
  await mirror.succeed('resume');
  await mirror.whenMissing();
});

it.each(['compact', 'delete'])(
  'refuses a failback to a reverted cluster whose last offset the source has compacted: %s',
  async (policy) => {
    const topic = `keys-${policy}`;
    using directory = makeDirectory();
    const compacted = { 'cleanup.policy': 'compact', 'segment.ms': '1', 'min.cleanable.dirty.ratio': '0' };
    const { mirror, snapshot } = await copyBeyondSnapshot(target.client, directory.path, topic, compacted);
    await mirror.stop({ acceptLoss: true });
    await using standby = connect(target.broker.bootstrap);
    const replace = async () => {
      await standby.send(topic, { key: 'key', value: 'later' });
      return valuesFrom(target.client, topic, 1);
    };
    await expect.poll(replace).not.toContain('lost 1');
    await using reverted = await start(snapshot);
    await reverted.client.send(topic, { key: 'stray', value: 'own' });
    await using client = await connectClient(reverted.bootstrap);
    const configs = [{ name: 'cleanup.policy', configOperation: 0, value: policy }];
    const resources = [{ resourceType: 2, resourceName: topic, configs }];
    await client.call(apis.incrementalAlterConfigs, 1, { resources, validateOnly: false });
    const back = mirrorCalls(client, 'back');
    await back.create(target.broker.bootstrap, topic, { truncate: 'true' });
    await expect
      .poll(async () => (await back.succeed('list')).problem)
      .toContain('has other records than the source cluster, in partition 0 at offset 1');
    expect(await back.missing()).toContainEqual(expect.stringContaining('has other records'));
    expect(await valuesFrom(client, topic, 1)).toEqual(['own']);

    await reverted.client.admin.deleteTopic(topic);
    await back.whenMissing();
  },
);
