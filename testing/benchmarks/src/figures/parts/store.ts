import { runOrThrow } from '@streambus-testing/harness';
import { median } from '../../statistics.ts';
import { startEtcd } from '../../store/etcd.ts';
import { type Contender, measure as measureLoad } from '../../store/load.ts';
import { startOurs } from '../../store/ours.ts';
import { coldLimits, shortLimits } from '../../warm-up.ts';
import type { PartContext } from '../part.ts';

/** Transactions and watches of raft-node's store beside etcd's. */
export async function measure({ recorder, stack }: PartContext): Promise<void> {
  recorder.noteVersion('etcd', await runOrThrow('etcd', '--version'));
  const etcd = stack.use(await startEtcd());
  const ours = { ...stack.use(await startOurs()), name: 'streambus' };
  const windowMs = recorder.size(1200, 200);
  let loads = 0;
  const run = async (system: Contender, callersPerNode: number) => {
    const load = { prefix: `${++loads}/`, callersPerNode, warmUpMs: 200, windowMs };
    const { perSecond, p99Ms } = await measureLoad(system, load);
    return { perSecond, p99Ms };
  };
  await recorder.warmUp('the store', coldLimits, () => run(ours, 16));
  await recorder.warmUp('etcd', shortLimits, () => run(etcd, 16));
  for (const callers of [16, 1])
    await recorder.compare(`store-${callers}`, 3, [ours, etcd], (system) => run(system, callers));
  await recorder.compare('store-watch', 3, [ours, etcd], async (system) => ({
    p50Ms: median(await system.watch(`${++loads}/`, recorder.size(100, 5))),
  }));
}
