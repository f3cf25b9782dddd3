import { runProgram } from '@streambus-testing/harness';
import { runCallers, timeAcknowledgement, timeDelivery } from './callers.ts';
import { startNats } from './nats.ts';
import { buildNats } from './nats-servers.ts';
import type { Cell, Plan, System } from './plan.ts';
import type { ReplicatedSystem } from './replicated-system.ts';
import { printSample, type Sample } from './sample.ts';
import { startStreamBus } from './streambus.ts';

interface Candidate {
  readonly system: System;
  readonly cells: readonly Cell[];
  start(directory: string): Promise<ReplicatedSystem>;
}

/**
 * Measures callers that await each record. Each round starts the clusters again, one at a time, because a suspended
 * cluster would elect new leaders. `owner` stops the servers if the run is interrupted.
 */
export async function measureAwaitedSends(
  plan: Plan,
  directory: string,
  owner: AsyncDisposableStack,
): Promise<Sample[]> {
  if (plan.cluster.cells.length === 0) return [];
  const candidates = await findCandidates(plan, directory);
  const samples: Sample[] = [];
  for (let round = 1; round <= plan.rounds; round++) {
    for (const { system, cells, start } of round % 2 === 1 ? candidates : candidates.toReversed()) {
      // Otherwise this system's syncs would wait for what the previous one wrote.
      await runProgram('sync', []);
      await using stack = owner.use(new AsyncDisposableStack());
      const cluster = stack.use(await start(`${directory}/${system}-${round}`));
      await warmUp(cluster, plan);
      for (const cell of cells) {
        const sample = { system, ...cell, ...(await measureCell(cluster, cell, plan)) };
        samples.push(sample);
        printSample(round, sample);
      }
    }
  }
  return samples;
}

async function findCandidates({ systems, cluster: { cells } }: Plan, directory: string): Promise<Candidate[]> {
  const candidates: Candidate[] = [];
  if (systems.includes('streambus')) candidates.push({ system: 'streambus', cells, start: startStreamBus });
  if (!systems.includes('nats')) return candidates;
  const built = await buildNats(directory);
  if ('skipped' in built) {
    console.log(`NATS JetStream is skipped: ${built.skipped}`);
    return candidates;
  }
  // A stream has no partitions, so one cell serves all partition counts.
  const streamCells = cells
    .filter(({ partitions }) => partitions === cells[0]?.partitions)
    .map((cell) => ({ ...cell, partitions: 1 }));
  return [...candidates, { system: 'nats', cells: streamCells, start: (path) => startNats(built.binary, path) }];
}

/** Uses several partitions, so that every broker has run the code of a leader and of a follower. */
async function warmUp(cluster: ReplicatedSystem, plan: Plan): Promise<void> {
  const { recordBytes } = plan.cluster;
  await using topic = await cluster.createTopic('warm-up', 12);
  await runCallers(await timeDelivery(topic, recordBytes), 1, cluster.pids, plan.firstWarmUpMs / 2);
  await runCallers(timeAcknowledgement(topic, recordBytes), 50, cluster.pids, plan.firstWarmUpMs / 2);
}

async function measureCell(cluster: ReplicatedSystem, cell: Cell, plan: Plan): ReturnType<typeof runCallers> {
  const { part, callers, partitions } = cell;
  const { recordBytes } = plan.cluster;
  await using topic = await cluster.createTopic(`${part}-${callers}-${partitions}`, partitions);
  const call = part === 'handler' ? await timeDelivery(topic, recordBytes) : timeAcknowledgement(topic, recordBytes);
  // The first call waits for connections and for the consumer to join, which must not use up the warm-up.
  await call();
  await runCallers(call, callers, cluster.pids, plan.warmUpMs);
  return await runCallers(call, callers, cluster.pids, plan.windowMs);
}
