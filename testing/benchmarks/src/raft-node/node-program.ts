import { type RaftNode, startRaftNode } from '@streambus/raft-node';
import { serveCalls } from '@streambus-testing/harness';
import { inFlightCounts, type Load, runLoad, writeBytes } from './load.ts';

/** The latest value of each key. A write begins with its key, in two bytes. */
const values = Buffer.alloc(Math.max(...inFlightCounts) * writeBytes);
const done = new Uint8Array();
let node: RaftNode;

const commands = {
  async start(nodeId: number, directory: string, peers: Readonly<Record<number, string>>): Promise<void> {
    node = await startRaftNode({
      clusterId: 'bench',
      nodeId,
      directory,
      peers,
      stateMachine: {
        apply({ data }) {
          values.set(data, ((data[0] ?? 0) * 256 + (data[1] ?? 0)) * writeBytes);
          return done;
        },
        snapshot: () => values,
        restore: (snapshot) => values.set(snapshot),
      },
    });
  },
  async measure(load: Load) {
    await node.readBarrier();
    await node.transferLeadership(node.status().nodeId);
    const write = Buffer.alloc(writeBytes, 'v');
    return runLoad(load, (writer) => {
      write.writeUint16BE(writer);
      return node.propose(write);
    });
  },
};

export type Commands = typeof commands;

serveCalls(commands);
