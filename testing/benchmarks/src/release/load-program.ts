import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { serveCalls } from '@streambus-testing/harness';
import { openClient } from '../clients/driven-client.ts';
import { connect } from '../clients/streambus-package.ts';
import { padding } from '../queues/measure.ts';
import { BenchCluster } from '../raft/cluster.ts';
import { runCallers } from '../small-requests/callers.ts';
import { destination, type LoadName } from './loads.ts';

/* The process that runs one load with one version of the client (`PACKED_CLIENT`) or of the Raft core. */

interface Target {
  readonly bootstrap: string;
  /** The URL of the entry point of `@streambus/raft`. */
  readonly raft: string;
}

/** Works for about this long, and leaves nothing in flight. Resolves with the number of records, jobs or proposals. */
type RunWindow = (durationMs: number) => Promise<number>;

const bulk = Array.from({ length: 1000 }, () => Buffer.alloc(1024, 'x'));
const consumedRecords = 100_000;
const callers = 50;
const proposalsPerTurn = 100;
const windowTimeoutMs = 120_000;

const openers: Readonly<Record<LoadName, (target: Target) => Promise<RunWindow>>> = {
  async produce({ bootstrap }) {
    const client = await openClient('streambus', [bootstrap], destination);
    return async (durationMs) => bulk.length * (await countCalls(() => client.send(bulk), 1, durationMs));
  },

  async consume({ bootstrap }) {
    const client = await openClient('streambus', [bootstrap], destination);
    for (let sent = 0; sent < consumedRecords; sent += bulk.length) await client.send(bulk);
    const readAll = async (): Promise<void> => {
      const done = Promise.withResolvers<void>();
      let count = 0;
      const stop = await client.read(() => {
        if (++count === consumedRecords) done.resolve();
      }, done.reject);
      await done.promise.finally(stop);
    };
    return async (durationMs) => consumedRecords * (await countCalls(readAll, 1, durationMs / 2));
  },

  async replicate({ bootstrap }) {
    const cluster = connect(bootstrap);
    const value = Buffer.alloc(100, 'x');
    let key = 0;
    const send = (): Promise<unknown> => cluster.send(destination, { key: String(key++), value });
    return (durationMs) => countCalls(send, callers, durationMs);
  },

  async jobs({ bootstrap }) {
    const queue = connect(bootstrap).queue(destination);
    let [added, handled] = [0, 0];
    let drained: PromiseWithResolvers<void> | undefined;
    queue.work({ concurrency: 100 }, async () => {
      if (++handled === added) drained?.resolve();
    });
    return async (durationMs) => {
      const jobs = await countCalls(() => queue.add({ index: added++, padding }), callers, durationMs);
      drained = Promise.withResolvers();
      if (handled < added) await drained.promise;
      return jobs;
    };
  },

  async raft({ raft }) {
    const cluster = new BenchCluster(await import(raft), 3);
    const proposal = [new Uint8Array(128)];
    const propose = (): Promise<void> => {
      for (let count = 0; count < proposalsPerTurn; count++) cluster.propose(proposal);
      return setImmediate();
    };
    return async (durationMs) => {
      const before = cluster.applied;
      await countCalls(propose, 1, durationMs);
      return cluster.applied - before;
    };
  },
};

async function countCalls(call: () => Promise<unknown>, concurrency: number, durationMs: number): Promise<number> {
  let calls = 0;
  await runCallers(() => call().then(() => ++calls), concurrency, [], durationMs);
  return calls;
}

let runWindow: RunWindow | undefined;

const calls = {
  async open(load: LoadName, target: Target): Promise<void> {
    runWindow = await openers[load](target);
  },
  async run(durationMs: number): Promise<number> {
    assert(runWindow !== undefined, 'no load is open');
    using _timer = setTimeout(() => assert.fail('the load has stalled'), durationMs + windowTimeoutMs);
    return await runWindow(durationMs);
  },
};

export type LoadCalls = typeof calls;

serveCalls(calls);
