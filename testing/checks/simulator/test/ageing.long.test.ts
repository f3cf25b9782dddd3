import { fork } from 'node:child_process';
import { inventory } from 'streambus/internal';
import { beforeAll, expect, it } from 'vitest';
import type { AgeingReport, Measurement } from '../src/ageing/run-ageing.ts';

const firstCycles = 1000;
const cycles = Number(process.env['AGEING_CYCLES'] ?? 2000);
/** A long run also prints its sizes on the way, in case it does not reach its end. */
const stops = [5000, 15_000, 40_000, 70_000].filter((stop) => stop < cycles);

/** Caches that may keep the names of deleted objects, and their limits. */
const caches = {
  'Coordinators.#known': '1,000 in a client',
  'Transactions.#producers': '100 in a client',
  'LogJournal.#logs': 'the logs with entries in the journal, until it overwrites them',
  'RateLimiter.#buckets': 'idle clients, until another client with a quota arrives',
  'StoredUsers.#known': 'as many users as there were at the last check of a password',
  'TokenSecrets.#known': 'as many tokens as there were at the last search by a secret',
  'Node.#methods': "the last request of each route, in Hono's router",
  'Node.#params': "the last request of each route, in Hono's router",
};

/** Kinds of the inventory that have no life cycle here. */
const permanent = {
  brokers: 'the test has the same three throughout',
  'backup-location': 'a cluster has one',
};

let report: AgeingReport;
let young: Measurement;
let old: Measurement;

function findGrowth(): string[] {
  const bytesOf = ({ holdings }: Measurement, holder: string): number =>
    (holdings.get(holder)?.heapBytes ?? 0) + (holdings.get(holder)?.bufferBytes ?? 0);
  return Array.from(old.holdings.keys(), (holder) => ({ holder, bytes: bytesOf(old, holder) - bytesOf(young, holder) }))
    .sort((one, other) => other.bytes - one.bytes)
    .slice(0, 10)
    .map(({ holder, bytes }) => `${holder} +${bytes}`);
}

beforeAll(
  async () => {
    if (!Number.isInteger(cycles) || cycles <= firstCycles) {
      throw new RangeError(`AGEING_CYCLES is ${cycles}; it must be an integer above ${firstCycles}`);
    }
    const child = fork(new URL('../src/ageing/main.ts', import.meta.url), [firstCycles, ...stops, cycles].map(String), {
      execArgv: ['--conditions=@streambus/source', '--expose-gc', '--single-threaded-gc', '--min-semi-space-size=64'],
      serialization: 'advanced',
    });
    report = await new Promise((resolve, reject) => {
      child.on('message', (message: Measurement | AgeingReport) => {
        if (!('sizes' in message)) return resolve(message);
        young ??= message;
        old = message;
        console.log(`${old.cycles} cycles: ${JSON.stringify({ ...old.sizes, ...old.others })}`);
        if (old !== young) console.log(`memory has grown most in ${findGrowth().join(', ')}`);
      });
      child.once('close', (code) => reject(new Error(`the run ended with status ${code}`)));
    });
  },
  600_000 + 100 * cycles,
);

it('uses every API and every kind of the inventory', () => {
  expect(report.unusedApis).toEqual([]);
  expect([...report.coveredKinds, ...Object.keys(permanent)].sort()).toEqual(inventory.map(({ name }) => name).sort());
});

it('logs no warning or error', () => {
  expect(report.complaints).toEqual([]);
});

it('stays within a tenth of its size after 1,000 cycles', () => {
  const grown = Object.entries(young.sizes).filter(
    ([name, size]) => !(size > 0 && (old.sizes[name] ?? 0) <= 1.1 * size),
  );
  expect(grown.map(([name]) => name)).toEqual([]);
});

it('has forgotten the names of the first 1,000 objects', () => {
  // A single name is the last value of some variable.
  const remembering = [...old.holdings].filter(([holder, { names }]) => names > 1 && !(holder in caches));
  expect(remembering.map(([, { names, example }]) => `${names} such as ${example}`)).toEqual([]);
});
