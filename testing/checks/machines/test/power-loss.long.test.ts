import type { Random } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { skipMissing } from '@streambus-testing/harness';
import { describe, expect, it, type TestContext } from 'vitest';
import { guestNeeds, hasGuestTools } from '../src/guest/guest.ts';
import { installPackages, packOwn } from '../src/guest/packages.ts';
import { moments } from '../src/power/calls.ts';
import type { PackedBug } from '../src/power/plant-bugs.ts';
import { type Aim, fileSystems, type PowerLosses, type Recovery, startPowerLosses } from '../src/power/power-losses.ts';

/** It decides the order of the aims and what is written, but not the timing. */
const seed = Number(process.env['TEST_SEED'] ?? 1);
const count = Number(process.env['TEST_POWER_LOSSES'] ?? 20);
const timeoutMsPerCut = 600_000;

const round: readonly Aim[] = [
  ...fileSystems.flatMap((fileSystem) => moments.map((moment) => ({ fileSystem, moment }))),
  ...Array<Aim>(4).fill('any time'),
];

/** Shuffles one round after another. */
function planAims(random: Random): Aim[] {
  const aims: Aim[] = [];
  const left: Aim[] = [];
  while (aims.length < count) {
    if (left.length === 0) left.push(...round);
    aims.push(...left.splice(random.below(left.length), 1));
  }
  return aims;
}

let installed: Promise<string> | undefined;

async function start(context: TestContext, bugs?: readonly PackedBug[]): Promise<PowerLosses> {
  installed ??= packOwn(['streambus', '@streambus/raft-node']).then(installPackages);
  return await installed
    .then((prefix) => startPowerLosses(prefix, createSeededRandom(seed), bugs))
    .catch((thrown) => skipMissing(context, thrown));
}

/** A sync that is removed from the packed code, and the problem by which that has to show. */
const missingSyncs = {
  journal: {
    package: 'streambus',
    right: 'this.#id,file)}`,"durable")',
    wrong: 'this.#id,file)}`,"write")',
    problem: /^(records|compacted|jobs|results): |^broker: .*PARTITION_DAMAGED/,
  },
  compaction: {
    package: 'streambus',
    right: 'await file.sync();\nawait file.close();\nawait segment.index.spill',
    wrong: 'await file.close();\nawait segment.index.spill',
    problem: /^compacted: |^broker: .*PARTITION_DAMAGED.*"compacted"/,
  },
  // The broker's bundle has its own copy of the runtime.
  "store's log": {
    package: '@streambus/runtime',
    // The build may rename `fs`.
    right: '.constants.O_DSYNC',
    wrong: '.constants.O_DSYNC * 0',
    problem: /^rows: |^store: .*RAFT_NODE_STORAGE_DAMAGED/,
  },
} satisfies Record<string, PackedBug & { problem: RegExp }>;

describe.skipIf(!hasGuestTools)(`a power loss on ext4 and XFS (needs ${guestNeeds})`, () => {
  it(
    `loses nothing that was acknowledged, ${count} times`,
    async (context) => {
      await using guest = await start(context);
      const all: Recovery[] = [];
      for (const [index, aim] of planAims(createSeededRandom(seed)).entries()) {
        const recoveries = await guest.cut(aim);
        const problems = recoveries.flatMap(({ fileSystem, problems }) =>
          problems.map((one) => `${fileSystem} ${one}`),
        );
        const log = problems.length > 0 ? await guest.log() : '';
        expect(problems.slice(0, 20), `TEST_SEED=${seed}, cut ${index + 1}, ${JSON.stringify(aim)}\n${log}`).toEqual(
          [],
        );
        all.push(...recoveries);
        console.log(`cut ${index + 1} of ${count} lost nothing: ${JSON.stringify(aim)}`);
      }

      for (const fileSystem of fileSystems) {
        const own = all.filter((recovery) => recovery.fileSystem === fileSystem);
        const { acknowledgements = 0, segments = 0, compactedRecords = 0, snapshotIndex = 0 } = own.at(-1) ?? {};
        const inCompaction = own.filter(({ isCompacting }) => isCompacting).length;
        const inSnapshot = own.filter(({ isSnapshotting }) => isSnapshotting).length;
        const figures = { acknowledgements, segments, compactedRecords, snapshotIndex, inCompaction, inSnapshot };
        console.log(`${fileSystem}: ${JSON.stringify(figures)}`);
        // A shorter run may not have every aim.
        if (count < round.length) continue;
        expect(segments, `segments on ${fileSystem}`).toBeGreaterThan(2);
        expect(compactedRecords, `compacted records on ${fileSystem}`).toBeGreaterThan(count);
        expect(snapshotIndex, `the snapshot index on ${fileSystem}`).toBeGreaterThan(count);
        expect(inCompaction, `unfinished compactions on ${fileSystem}`).toBeGreaterThan(0);
        expect(inSnapshot, `unfinished snapshots on ${fileSystem}`).toBeGreaterThan(0);
      }
    },
    count * timeoutMsPerCut,
  );

  // Brokers and stores share no code and no disk, so one guest can have a bug in each.
  it.for([{ names: ['journal'] }, { names: ['compaction', "store's log"] }] as const)(
    'finds a missing sync: $names',
    { timeout: 2 * timeoutMsPerCut },
    async ({ names }, context) => {
      const bugs = names.map((name) => missingSyncs[name]);
      await using guest = await start(context, bugs);
      for (const { fileSystem, problems } of await guest.cut({ fileSystem: 'xfs', moment: 'end of a compaction' })) {
        // Only on the file system of the aim has a compaction certainly just ended.
        for (const name of names.filter((one) => one !== 'compaction' || fileSystem === 'xfs'))
          expect(problems, `${name} on ${fileSystem}`).toContainEqual(
            expect.stringMatching(missingSyncs[name].problem),
          );
      }
    },
  );
});
