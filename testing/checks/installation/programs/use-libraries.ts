// Heavy use of the libraries that touch disk, network, threads or the caller's bytes. The embedded broker of use-bundles.ts runs all the others.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createThreadedRecordProcessor, encodeRecordBatch } from '@streambus/kafka';
import { checksummedFrames, openLog } from '@streambus/log';
import { createMemoryStore } from '@streambus/object-store';
import { createRaftNode } from '@streambus/raft-node';
import { createNodeDisk, createNodeNetwork, freePort, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { parseSchema } from '@streambus/schemas';
import { bytesCodec, createTransport, defineChannel } from '@streambus/transport';

const count = 30;
const bytes = randomBytes(500_000);
const ports = { clock: nodeClock, random: nodeRandom, disk: createNodeDisk() };

async function inDirectory(use: (directory: string) => Promise<void>): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'use-'));
  await use(directory).finally(() => rm(directory, { recursive: true }));
}

export const uses: Readonly<Record<string, () => Promise<void>>> = {
  '@streambus/log': () =>
    inDirectory(async (directory) => {
      const { log } = await openLog({ directory, format: checksummedFrames, sync: { kind: 'acked' } }, ports);
      for (let offset = 0; offset < count; offset++) {
        log.append({ payload: [bytes] });
        await log.whenDurable(offset + 1);
        assert.notEqual((await log.read({ fromOffset: 0, maxBytes: 1_000_000 })).chunks.length, 0);
      }
      await log.close();
    }),

  '@streambus/raft-node': () =>
    inDirectory(async (directory) => {
      let state: Uint8Array = Buffer.alloc(0);
      const stateMachine = {
        apply({ data }: { data: Uint8Array }) {
          state = Buffer.from(data);
          return state.subarray(0, 1);
        },
        snapshot: () => state,
        restore() {},
      };
      const node = createRaftNode({ clusterId: 'use', nodeId: 1, storage: { directory } }, { ...ports, stateMachine });
      await node.start();
      await node.readBarrier();
      for (let sent = 0; sent < count; sent++) assert.equal((await node.propose(bytes))[0], bytes[0]);
      await node.stop();
    }),

  async '@streambus/transport'() {
    const channel = defineChannel({ name: 'bytes', codec: bytesCodec });
    const peer = async (id: number) => ({ id, address: { host: '127.0.0.1', port: await freePort() } });
    const peers = [await peer(1), await peer(2)];
    const [first, second] = peers.map(({ id, address }) =>
      createTransport(
        { clusterId: 'use', nodeId: id, listen: address, peers, channels: [channel] },
        { clock: nodeClock, random: nodeRandom, network: createNodeNetwork() },
      ),
    );
    assert(first !== undefined && second !== undefined);
    let received = 0;
    const done = new Promise<void>((resolve) => {
      first.subscribe({ onPeerUp: () => void first.send(2, channel, bytes) });
      second.receive(channel, () => (++received === count ? resolve() : void first.send(2, channel, bytes)));
    });
    await Promise.all([first.start(), second.start(), done]);
    await Promise.all([first.stop(), second.stop()]);
  },

  async '@streambus/kafka'() {
    const processor = createThreadedRecordProcessor({ clock: nodeClock });
    const batch = encodeRecordBatch([{ value: Buffer.alloc(20_000_000) }], { timestamp: 0 });
    assert((await processor.compress('gzip', batch)).length < 100_000);
    await processor.close();
  },

  async '@streambus/object-store'() {
    const store = createMemoryStore();
    for (let key = 0; key < count; key++) await store.put(`${key}`, bytes);
    assert(bytes.equals((await store.get('0')).bytes));
  },

  async '@streambus/schemas'() {
    const fields = [{ name: 'content', type: ['null', 'bytes'] }];
    const avro = parseSchema('AVRO', JSON.stringify({ type: 'record', name: 'File', fields }));
    const protobuf = parseSchema('PROTOBUF', 'syntax = "proto3"; message File { bytes content = 1; }');
    for (const schema of [avro, protobuf])
      for (let round = 0; round < count; round++) assert(schema.encode({ content: bytes }).length > bytes.length);
  },
};
