// Runs a broker and a store for each site in one process, because emulation makes each start of Node slow.
// Argument: the port on which it serves `Calls`, as lines of JSON.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, watch } from 'node:fs';
import { flushCompileCache } from 'node:module';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { defineTable, type Store, startStore } from '@streambus/raft-node';
import type { Logger } from '@streambus/runtime';
import { startBroker } from 'streambus';
import type { Calls, Moment, Site } from '../src/power/calls.ts';

const table = defineTable<string>({ name: 'rows' });
const stores = new Map<string, Store>();
const damages = new Map<string, Promise<string>>();
let nextStorePort = 7001;

/** Prints warnings and errors. */
function createLogger(onLine: (line: string) => void = () => {}): Logger {
  const print = (fields: object, message: string): void => {
    const line = `${message} ${JSON.stringify(fields)}`;
    console.error(line);
    onLine(line);
  };
  const logger = { debug() {}, info() {}, warn: print, error: print, child: () => logger };
  return logger;
}

function storeOf(site: Site): Store {
  const store = stores.get(site.storeDirectory);
  if (store === undefined) throw new Error(`no store runs in ${site.storeDirectory}`);
  return store;
}

function partitionDirectory(site: Site, topic: string): string {
  const directory = `${site.brokerDirectory}/topics/${topic}`;
  const [topicId] = existsSync(directory) ? readdirSync(directory) : [];
  return `${directory}/${topicId}/0`;
}

function segmentsIn(directory: string): string[] {
  return existsSync(directory) ? readdirSync(directory).filter((name) => name.endsWith('.log')) : [];
}

/** A compaction writes the next revision of a segment beside it. Both names begin with the same offset. */
function isCompacting(site: Site): boolean {
  const segments = segmentsIn(partitionDirectory(site, 'compacted'));
  return new Set(segments.map((name) => Number.parseInt(name, 10))).size < segments.length;
}

function isSnapshotting(site: Site): boolean {
  return existsSync(`${site.storeDirectory}/snapshot.tmp`);
}

/** For each moment, the directory to watch, and whether a change of the named file marks that moment. */
function signsOf(site: Site): Record<Moment, readonly [directory: string, isSign: (name: string) => boolean]> {
  const [records, compacted] = [partitionDirectory(site, 'records'), partitionDirectory(site, 'compacted')];
  const known = new Set(segmentsIn(records));
  return {
    'segment roll': [records, (name) => name.endsWith('.log') && !known.has(name)],
    compaction: [compacted, () => isCompacting(site)],
    'end of a compaction': [compacted, (name) => name.endsWith('.log') && !existsSync(`${compacted}/${name}`)],
    snapshot: [site.storeDirectory, () => isSnapshotting(site)],
    'end of a snapshot': [site.storeDirectory, (name) => name === 'snapshot'],
  };
}

const calls: Calls = {
  inspect: async (site) => ({
    segments: segmentsIn(partitionDirectory(site, 'records')).length,
    isCompacting: isCompacting(site),
    isSnapshotting: isSnapshotting(site),
  }),
  async startBroker({ brokerDirectory, port }) {
    const config = {
      kafkaListen: { host: '0.0.0.0', port },
      kafkaAdvertise: { host: '127.0.0.1', port },
      listenInsecure: true,
      logCleanerBackoffMs: 500,
      // Each partition lengthens the start.
      offsetsTopicNumPartitions: 1,
      shareCoordinatorStateTopicNumPartitions: 1,
    };
    const damage = Promise.withResolvers<string>();
    damages.set(brokerDirectory, damage.promise);
    const logger = createLogger((line) => line.includes('PARTITION_DAMAGED') && damage.resolve(line));
    await startBroker({ storage: { dir: brokerDirectory }, config, logger });
  },
  damage: (site) => damages.get(site.brokerDirectory) ?? Promise.reject(new Error('the broker was not started')),
  async startStore({ storeDirectory: directory }) {
    const peers = { 1: `127.0.0.1:${nextStorePort++}` };
    const logger = createLogger();
    const store = await startStore({
      clusterId: 'power',
      nodeId: 1,
      directory,
      peers,
      snapshotAfterEntries: 10,
      logger,
    });
    stores.set(directory, store);
    return store.node.status().snapshotIndex;
  },
  rows: (site) => storeOf(site).read((view) => view.list(table).map(({ key, value }) => [key, value] as const)),
  async write(site, key, value) {
    await storeOf(site).transact((tx) => void (value === null ? tx.delete(table, key) : tx.set(table, key, value)));
  },
  async saveCompileCache() {
    flushCompileCache();
    // Only the file system of the cache is synced. The data is on other disks.
    execFileSync('sync', ['--file-system', `${process.env['NODE_COMPILE_CACHE']}`]);
  },
  freezeAt: (site, moment, count) =>
    new Promise((resolve) => {
      const [directory, isSign] = signsOf(site)[moment];
      let seen = 0;
      watch(directory, (_, name) => {
        if (name !== null && isSign(name) && ++seen === count) resolve();
      });
    }),
};

createServer({ noDelay: true }, (socket) => {
  createInterface(socket).on('line', async (line) => {
    const { id, name, parameters } = JSON.parse(line) as { id: number; name: keyof Calls; parameters: unknown[] };
    const response = await Reflect.apply(calls[name], calls, parameters).then(
      (result: unknown) => ({ id, result }),
      (error: Error & { code?: string }) => ({ id, error: `${error.code}: ${error.message}` }),
    );
    socket.write(`${JSON.stringify(response)}\n`);
    if (name === 'freezeAt') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  });
}).listen(Number(process.argv[2]), () => console.log('listening'));
