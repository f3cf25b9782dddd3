// The disk, a log and a Raft node without a broker.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { checksummedFrames, encodeChecksummedFrame, openLog } from '@streambus/log';
import { createRaftNode } from '@streambus/raft-node';
import { createNodeDisk, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { diskCompliance } from '@streambus/runtime/testing';

const directory = resolve(mkdtempSync('storage-'));
const disk = createNodeDisk();

// Windows cannot replace an open file, and Wine keeps the name of a removed file until it is closed.
const notOnWindows = /^(Rename: moves a file over another; open handles|Remove: an open file)/;
for (const { name, run } of diskCompliance) {
  if (process.platform === 'win32' && notOnWindows.test(name)) continue;
  await assert.doesNotReject(run({ disk, folder: mkdtempSync(join(directory, 'case-')) }), name);
}

for (const offset of [0, 1]) {
  const options = {
    directory: join(directory, 'new', 'log'),
    format: checksummedFrames,
    sync: { kind: 'acked' },
  } as const;
  const { log } = await openLog(options, { disk, clock: nodeClock });
  assert.equal(log.endOffset, offset);
  log.append(encodeChecksummedFrame({ firstOffset: offset, payload: [new Uint8Array(5000)] }));
  await log.whenDurable(offset + 1);
  await log.close();
}

for (const round of [1, 2]) {
  let count = 0;
  const stateMachine = {
    apply: () => Uint8Array.of(++count),
    snapshot: () => Uint8Array.of(count),
    restore([stored = 0]: Uint8Array) {
      count = stored;
    },
  };
  const node = createRaftNode(
    { clusterId: 'counter', nodeId: 1, storage: { directory: join(directory, 'raft') } },
    { disk, clock: nodeClock, random: nodeRandom, stateMachine },
  );
  await node.start();
  await node.readBarrier();
  assert.deepEqual(await node.propose(Uint8Array.of(1)), Uint8Array.of(round));
  await node.stop();
}
rmSync(directory, { recursive: true });
console.log('ok');
