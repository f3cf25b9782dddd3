import { runOrThrow } from '@streambus-testing/harness';
import { runCallers, timeAcknowledgement } from '../../small-requests/callers.ts';
import { startNats } from '../../small-requests/nats.ts';
import { findNats } from '../../small-requests/nats-servers.ts';
import type { ReplicatedSystem } from '../../small-requests/replicated-system.ts';
import { startStreamBus } from '../../small-requests/streambus.ts';
import { coldLimits, shortLimits } from '../../warm-up.ts';
import type { PartContext } from '../part.ts';

const recordBytes = 1000;
const callers = 50;

/** Callers that await each record from three brokers: new brokers beside warm ones, and warm ones beside NATS. */
export async function measure(context: PartContext): Promise<void> {
  const { recorder, stack, directory } = context;
  const binary = await findNats(directory);
  recorder.noteVersion('NATS', await runOrThrow(binary, '--version'));
  const ours = stack.use(await startStreamBus(`${directory}/warm`));
  await compareNewBrokers(context, ours);

  const nats = stack.use(await startNats(binary, `${directory}/nats`));
  const windowMs = recorder.size(2000, 200);
  await using oneStream = await openLoad('one-stream', nats, 1);
  await recorder.warmUp('one NATS stream', shortLimits, () => oneStream.run(callers, windowMs / 2));
  for (const partitions of [1, 12, 100]) {
    await using topic = await openLoad('streambus', ours, partitions);
    await using streams = await openLoad('nats', nats, partitions);
    const loads = [topic, streams];
    for (const { name, run } of loads)
      await recorder.warmUp(`${name} with ${partitions} partitions`, shortLimits, () => run(callers, windowMs / 2));
    const compared = partitions === 1 ? loads : [streams, topic, oneStream];
    await recorder.compare(`callers-${partitions}`, 5, compared, ({ run }) => run(callers, windowMs));
    if (partitions > 1) continue;
    for (const { name, run } of loads)
      await recorder.warmUp(`${name} with a lone caller`, shortLimits, () => run(1, windowMs / 2));
    await recorder.compare('lone-caller', 5, loads, ({ run }) => run(1, windowMs / 2));
  }
}

/** The client's process is warm for both, so the difference is the brokers'. */
async function compareNewBrokers({ recorder, directory }: PartContext, cluster: ReplicatedSystem): Promise<void> {
  const secondMs = recorder.size(1000, 100);
  await using warm = await openLoad('warm', cluster, 12);
  await recorder.warmUp('three brokers', coldLimits, () => warm.run(callers, 2 * secondMs));
  let starts = 0;
  await recorder.compare('new-brokers', 5, [{ name: 'streambus' }, warm], async (system) => {
    if (system === warm) return await warm.run(callers, 3 * secondMs);
    await using brokers = await startStreamBus(`${directory}/new-${++starts}`);
    await using load = await openLoad('new', brokers, 12);
    await load.run(callers, 3 * secondMs);
    return await load.run(callers, 4 * secondMs);
  });
}

async function openLoad(name: string, system: ReplicatedSystem, partitions: number) {
  const topic = await system.createTopic(`${name}-${partitions}`, partitions);
  const call = timeAcknowledgement(topic, recordBytes);
  return {
    name,
    async run(count: number, durationMs: number) {
      const { perSecond, p50Ms, p99Ms, cpuUs } = await runCallers(call, count, system.pids, durationMs);
      return { perSecond, p50Ms, p99Ms, cpuUs };
    },
    [Symbol.asyncDispose]: () => topic[Symbol.asyncDispose](),
  };
}
