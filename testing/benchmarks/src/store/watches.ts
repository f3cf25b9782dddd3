import { median, medianRatio, quantile } from '../statistics.ts';
import { type Contender, measure } from './load.ts';
import type { Ours } from './ours.ts';
import { printRow } from './print.ts';
import { warmUp } from './warm-up.ts';

const idleWatchers = 1000;

/** The machine's speed drifts by more than watchers cost, so each window is split into short ones that alternate. */
const splits = 4;

export async function printWatchLatency(
  contenders: readonly Contender[],
  rounds: number,
  writes: number,
): Promise<void> {
  const results = contenders.map((contender) => ({ contender, latenciesMs: [] as (readonly number[])[] }));
  for (const contender of contenders) {
    await warmUp(
      `1 s divided by the median watch latency of ${contender.name}`,
      async (window) => 1000 / median(await contender.watch(`watch/warm-up/${window}/`, writes)),
    );
  }
  for (let round = 0; round < rounds; round++) {
    for (const { contender, latenciesMs } of round % 2 === 0 ? results : results.toReversed())
      latenciesMs.push(await contender.watch(`watch/${round}/`, writes));
  }
  printRow(['from a write to its watcher', 'median in ms', 'p99 in ms']);
  for (const { contender, latenciesMs } of results)
    printRow([contender.name, median(latenciesMs.flat()), quantile(latenciesMs.flat(), 0.99)]);
}

export async function printIdleWatchers(ours: Ours, rounds: number, windowMs: number): Promise<void> {
  printRow(['callers per node', 'writes per second', `with ${idleWatchers} idle watchers per node`, 'added time in %']);
  for (const callersPerNode of [1, 16]) {
    const [without, watched] = [[] as number[], [] as number[]];
    for (let round = 0; round < splits * rounds; round++) {
      for (const count of round % 2 === 0 ? [0, idleWatchers] : [idleWatchers, 0]) {
        await ours.setIdleWatchers(count);
        const prefix = `watchers/${callersPerNode}/${round}/${count}/`;
        const load = { prefix, callersPerNode, isHot: false, warmUpMs: 100, windowMs: windowMs / splits };
        const { perSecond } = await measure(ours, load);
        (count === 0 ? without : watched).push(perSecond);
      }
    }
    const added = 100 * (medianRatio(without, watched) - 1);
    printRow([`${callersPerNode}`, median(without), median(watched), added.toFixed(1)]);
  }
  await ours.setIdleWatchers(0);
}
