import { onProgrammingError } from '@streambus/runtime';
import { overwriteReturnedMemory } from '@streambus/runtime/testing';
import { WholeReplicas } from '../../cluster/whole-replicas.ts';
import { Nemesis } from '../../faults/nemesis.ts';
import { Violation } from '../../invariants/invariant.ts';
import { faultKinds } from '../../setup/fault-kinds.ts';
import { emptyFigures } from '../../setup/figures.ts';
import type { SickChoice } from '../../setup/sick-kinds.ts';
import { createTrace, noTrace, type Trace } from '../../setup/trace.ts';
import type { YearChoice } from '../../setup/year-kinds.ts';
import { World } from '../../world/world.ts';
import { useCurrentPorts } from '../adapters/current-adapters.ts';
import { type Counted, disturbances } from '../setup/kinds.ts';
import { chance, drawProductTraits, hourMs, type ProductTraits } from '../setup/product-traits.ts';
import type { Site } from '../stage/site.ts';
import { Stage } from '../stage/stage.ts';
import { StageFaults } from '../stage/stage-faults.ts';
import { findTrouble } from './audit.ts';
import { Cast } from './cast.ts';

/** The subjects that need replaced adapters. All but `membership` run on a {@link Stage}. */
export type ProductSubject =
  'product' | 'recovery' | 'membership' | 'sick' | 'overlap' | 'healthy' | 'year' | 'late-requests';

/** What became of a run. */
export interface ProductReport {
  readonly subject: ProductSubject;
  readonly seed: number;
  /** Runs that went the same way have the same. */
  readonly digest: number;
  readonly events: number;
  readonly counts: Readonly<Partial<Record<Counted, number>>>;
  readonly summary: readonly string[];
  /** Of a year: what the applications have seen on each day. */
  readonly history?: readonly string[];
  readonly violation: { readonly invariant: string; readonly message: string; readonly atMs: number } | undefined;
}

/** How to run. */
export interface ProductRunOptions {
  /** Takes a readable trace, line by line. */
  readonly print?: ((line: string) => void) | undefined;
  /** Ends the run early, with a report that means nothing. */
  readonly isVoid: () => boolean;
  readonly choice?: (SickChoice & YearChoice) | undefined;
}

/** The time for each step after the faults have ended. */
const completeWithinUs = 180_000_000;

/** Runs one seed: injects faults, heals, and demands that everything completes. The adapters must have been replaced. */
export function runProduct(seed: number, options: ProductRunOptions): Promise<ProductReport> {
  return runOnStage('product', drawProductTraits(seed), options, breakAndHeal);
}

/** Sets up the machines of a seed, and reports what a scenario on them throws. */
export async function runOnStage(
  subject: ProductSubject,
  traits: ProductTraits,
  { print, isVoid }: ProductRunOptions,
  scenario: (stage: Stage) => Promise<void>,
): Promise<ProductReport> {
  const { seed } = traits;
  overwriteReturnedMemory();
  const world = new World();
  const trace = print === undefined ? noTrace : createTrace(world, false, print);
  trace.line('run', () => JSON.stringify(traits, (_key, value) => (value instanceof Set ? [...value] : value)));
  const stage = new Stage(world, trace, traits);
  for (const one of [...traits.features, ...traits.variations]) stage.count(one);
  useCurrentPorts(stage.currentPorts);
  const stopListening = onProgrammingError((error) => stage.violated('No Programming Error', String(error.stack)));
  world.afterEvent = () => {
    if (isVoid()) throw new Error('the run is void');
    stage.look();
  };
  let violation: ProductReport['violation'];
  try {
    await scenario(stage);
  } catch (thrown) {
    violation = describeViolation(thrown, world, trace);
  } finally {
    stopListening();
  }
  const { counts, summary } = stage;
  return { subject, seed, digest: world.digest, events: world.events, counts, summary, violation };
}

/** Turns what has ended a run into a part of its report, and into the last line of its trace. */
export function describeViolation(thrown: unknown, world: World, trace: Trace): ProductReport['violation'] {
  const isKnown = thrown instanceof Violation;
  const message = isKnown ? thrown.message : String(thrown instanceof Error ? thrown.stack : thrown);
  trace.line('run', `violated: ${message}`);
  return { invariant: isKnown ? thrown.invariant : 'No Uncaught Error', message, atMs: world.nowUs / 1000 };
}

async function breakAndHeal(stage: Stage): Promise<void> {
  const { world, traits, sites } = stage;
  const random = stage.random.fork();
  for (const { cluster } of sites) cluster.boot();
  const trouble = (): string | undefined => sites.map((site) => findTrouble(site)).find(Boolean);
  await complete(stage, () => trouble() === undefined, trouble);
  const faults = new StageFaults(stage);
  const isAging = traits.stageFaults.has('suspension') && traits.features.has('backup');
  if (isAging && chance(random, 50)) {
    // The applications come to a cluster that has run for a while, so that its periodic work is due.
    await complete(
      stage,
      () => stage.hasSaved,
      () => 'nothing is saved',
    );
    faults.suspend(hourMs / 4);
  }
  const cast = new Cast(stage);
  const busy = (): string => cast.busy.map(({ process, doing }) => `${process.name}: ${doing}`).join('; ');
  const nemeses = sites.map((site) => createNemesis(stage, site, cast));
  // No deadline applies yet: an operator who keeps restarting all brokers can delay the first topic indefinitely.
  await world.runUntil(() => cast.ledger.topics.length > 0, world.nowUs + completeWithinUs);
  for (const nemesis of nemeses) nemesis.start();
  for (let leftMs = traits.breakMs; leftMs > 0;) {
    const stepMs = 1 + random.below(traits.faultEveryMs);
    await world.run(Math.min(stepMs, leftMs) * 1000);
    leftMs -= stepMs;
    if (leftMs > 0) faults.injectAny();
  }
  for (const nemesis of nemeses) {
    nemesis.heal();
    for (const kind of faultKinds) if (nemesis.counts[kind] > 0) stage.count(kind, nemesis.counts[kind]);
  }
  faults.heal();
  stage.correctClocks();
  for (const site of sites) site.restartAfterDiskErrors();
  cast.resetStaleConnections();
  stage.isHealed = true;
  await complete(stage, () => cast.isIdle, busy);
  if (isAging && chance(random, 70)) {
    // The backup removes old objects long after it has chosen them.
    for (let left = 2; left > 0; left--) {
      faults.suspend(7 * hourMs);
      await world.run(traits.storeMs * 15_000 + 1_000_000);
    }
  }
  const isUndisturbed = (): boolean =>
    !traits.features.has('balancing') && disturbances.every((kind) => !stage.counts[kind]);
  for (const _step of cast.audits(({ site }) => isUndisturbed() && site === sites[0]))
    await complete(stage, () => cast.isIdle, busy);
}

async function complete({ world }: Stage, isDone: () => boolean, waiting: () => string | undefined): Promise<void> {
  if (await world.runUntil(isDone, world.nowUs + completeWithinUs)) return;
  throw new Violation('Operations Complete', `after ${completeWithinUs / 1_000_000} s without faults: ${waiting()}`);
}

function createNemesis(stage: Stage, site: Site, cast: Cast): Nemesis {
  const { world, trace, traits, sites } = stage;
  const { cluster } = site;
  return new Nemesis({
    world,
    cluster,
    random: stage.random.fork(),
    trace: { ...trace, line: (_who, text) => trace.line(`nemesis ${site.name}`, text) },
    kinds: traits.siteFaults,
    everyMs: traits.faultEveryMs * sites.length,
    outagePercent: 40,
    firstVoters: cluster.members.length,
    figures: emptyFigures(),
    kafka: cast.clientsFor(site),
    replicas: new WholeReplicas(() => cluster),
  });
}
