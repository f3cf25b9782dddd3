import assert from 'node:assert/strict';
import { serveCalls } from '@streambus-testing/harness';
import { connect } from '../clients/streambus-package.ts';
import { BenchCluster } from '../raft/cluster.ts';
import { destination, type LoadName, loads } from './loads.ts';

/* The process that runs one load with one version of the client (`PACKED_CLIENT`) or of the Raft core. */

interface Target {
  readonly bootstrap: string;
  /** The URL of the entry point of `@streambus/raft`. */
  readonly raft: string;
}

/** Does a fixed amount of work. Its calls begin in one turn, so that the size of a batch does not depend on timing. */
type Step = () => Promise<unknown>;

const largeValue = Buffer.alloc(1024, 'x');
const smallValue = Buffer.alloc(100, 'x');
const recordsPerFill = 1000;
const stepTimeoutMs = 120_000;

const openers: Readonly<Record<LoadName, (target: Target, unitsPerStep: number) => Promise<Step>>> = {
  async produce({ bootstrap }, records) {
    const cluster = connect(bootstrap);
    // With large records, the broker's time would mostly be the kernel's erratic time for new pages.
    return () => callAtOnce(records, () => cluster.send(destination, { value: smallValue }));
  },

  async consume({ bootstrap }, records) {
    const cluster = connect(bootstrap);
    const send = (index: number): Promise<unknown> =>
      cluster.send(destination, { partition: index % loads.consume.partitions, value: largeValue });
    for (let sent = 0; sent < records; sent += recordsPerFill) await callAtOnce(recordsPerFill, send);
    let groups = 0;
    return async () => {
      let bytes = 0;
      for await (const { value } of cluster.read(destination, { group: `group-${groups++}` })) {
        bytes += value?.length ?? 0;
        if (bytes === records * largeValue.length) return;
      }
      assert.fail('the consumer ended before the last record');
    };
  },

  async replicate({ bootstrap }, records) {
    const cluster = connect(bootstrap);
    let key = 0;
    return () => callAtOnce(records, () => cluster.send(destination, { key: String(key++), value: smallValue }));
  },

  async jobs({ bootstrap }, jobs) {
    const queue = connect(bootstrap).queue(destination);
    const padding = smallValue.toString();
    let [added, handled] = [0, 0];
    let drained = Promise.withResolvers<void>();
    queue.work({ concurrency: 100 }, async () => {
      if (++handled === added) drained.resolve();
    });
    return async () => {
      drained = Promise.withResolvers();
      await callAtOnce(jobs, () => queue.add({ index: added++, padding }));
      await drained.promise;
    };
  },

  async raft({ raft }, proposals) {
    const cluster = new BenchCluster(await import(raft), 3);
    const proposal = [new Uint8Array(128)];
    return async () => {
      const before = cluster.applied;
      for (let count = 0; count < proposals; count++) cluster.propose(proposal);
      assert.equal(cluster.applied - before, proposals);
    };
  },
};

function callAtOnce(count: number, call: (index: number) => Promise<unknown>): Promise<unknown> {
  return Promise.all(Array.from({ length: count }, (_, index) => call(index)));
}

let step: Step | undefined;

const calls = {
  async open(load: LoadName, target: Target): Promise<void> {
    step = await openers[load](target, loads[load].unitsPerStep);
  },
  async step(): Promise<void> {
    assert(step !== undefined, 'no load is open');
    using _timer = setTimeout(() => assert.fail('the load has stalled'), stepTimeoutMs);
    await step();
  },
};

export type LoadCalls = typeof calls;

serveCalls(calls);
