import { firstSeed as seed, seedCount } from '@streambus/runtime/seeds';
import { createSeededRandom } from '@streambus/runtime/testing';
import { Namespaces, noNamespaces } from '@streambus-testing/namespaces';
import { hasProgram, makeTemporaryDirectory } from '@streambus-testing/processes';
import { expect, it, vi } from 'vitest';
import { plantedBugs, plantedIndexBugs } from './planted-bugs.ts';
import { outages, replacements, wipes } from './processes/faults.ts';
import { checkWithPorcupine } from './processes/porcupine.ts';
import { StoreProcesses } from './processes/store-processes.ts';

/** How often each fault is injected. */
const rounds = seedCount(1);
const noGo = hasProgram('go') ? undefined : 'go is not installed';
const skipped = (reason: string | undefined): string => (reason === undefined ? '' : ` (skipped: ${reason})`);

vi.setConfig({ testTimeout: 900_000 * rounds });

const definitions = { 1: { modulus: 3, dueDivisor: 2 }, 2: { modulus: 2, dueDivisor: 3 } };
const kinds = ['wrote', 'read', 'threw', 'rejected', 'unknown, applied', 'unknown, not applied'];
const variants = [
  { name: 'membership changes', faults: { ...outages, ...replacements }, options: {}, kinds },
  {
    name: 'wipes, with indexes and expiry',
    faults: { ...outages, ...wipes },
    options: { definitions, enrolls: true },
    kinds: [...kinds, 'swept'],
  },
];

it.skipIf(noGo ?? noNamespaces).each(variants)(
  `Porcupine accepts the transactions of processes through kills, partitions and $name (TEST_SEED=${seed})${skipped(noGo ?? noNamespaces)}`,
  async ({ faults, options, kinds }) => {
    const random = createSeededRandom(seed);
    await using directory = await makeTemporaryDirectory();
    using network = new Namespaces(4);
    await using cluster = new StoreProcesses({ directory: directory.path, random, network, ...options });
    await cluster.start(cluster.members, 'bootstrap');
    const remaining = Array.from({ length: rounds }, () => Object.entries(faults)).flat();
    const injected: string[] = [];
    while (remaining.length > 0) {
      for (const [name, inject] of remaining.splice(random.below(remaining.length), 1)) {
        injected.push(name);
        const leader = await cluster.leader();
        const follower = cluster.members.filter((id) => id !== leader)[random.below(2)] ?? 0;
        await inject({ cluster, network, leader, follower }).catch((cause: unknown) => {
          throw new Error(`the last of these faults has failed: ${injected.join(', ')}`, { cause });
        });
      }
    }
    const { operations, counts } = await cluster.finish();
    const verdict = await checkWithPorcupine(operations);
    console.log(`${verdict}: ${operations.length} operations, ${injected.length} faults, ${JSON.stringify(counts)}`);
    expect(verdict, injected.join(', ')).toBe('Ok');
    for (const kind of kinds) {
      expect(counts[kind], kind).toBeGreaterThan(0);
    }
  },
);

it.skipIf(noGo).each(Object.keys(plantedBugs))(
  `Porcupine finds a conflict check that %s${skipped(noGo)}`,
  async (bugName) => {
    await using directory = await makeTemporaryDirectory();
    await using cluster = new StoreProcesses({ directory: directory.path, random: createSeededRandom(seed), bugName });
    await cluster.start(cluster.members, 'bootstrap');
    await cluster.underLoad(1000);
    const { operations } = await cluster.finish();
    expect(await checkWithPorcupine(operations)).toBe('Illegal');
  },
);

it.skipIf(noGo).each(Object.keys(plantedIndexBugs))(
  `Porcupine finds a conflict check that %s${skipped(noGo)}`,
  async (bugName) => {
    await using directory = await makeTemporaryDirectory();
    await using cluster = new StoreProcesses({
      directory: directory.path,
      random: createSeededRandom(seed),
      bugName,
      // Rows must expire under any leader.
      definitions: { ...definitions, 3: definitions[1] },
    });
    await cluster.start(cluster.members, 'bootstrap');
    do await cluster.underLoad(1000);
    while (cluster.sweeps < 100);
    const { operations } = await cluster.finish();
    expect(await checkWithPorcupine(operations)).toBe('Illegal');
  },
);
