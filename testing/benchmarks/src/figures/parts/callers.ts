import { runOrThrow } from '@streambus-testing/harness';
import { runCallers, timeAcknowledgement } from '../../small-requests/callers.ts';
import { startNats } from '../../small-requests/nats.ts';
import { findNats } from '../../small-requests/nats-servers.ts';
import type { ReplicatedSystem, TopicOptions } from '../../small-requests/replicated-system.ts';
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
  const windowMs = recorder.size(1000, 100);
  const compare = async (id: string, count: number, loads: readonly Load[]): Promise<void> => {
    for (const { name, run } of loads)
      await recorder.warmUp(`${name} in ${id}`, shortLimits, () => run(count, windowMs));
    await recorder.compare(id, 5, loads, ({ run }) => run(count, 2 * windowMs));
  };
  // One stream is the best case of NATS. The cloud disk has the other shapes.
  await using stream = await openLoad('nats', nats, 1);
  {
    await using partition = await openLoad('streambus', ours, 1);
    await compare('lone-caller', 1, [partition, stream]);
  }
  await using batched = await openLoad('nats-batched', nats, 1, { isBatched: true });
  await using topic = await openLoad('streambus', ours, 100);
  await compare('callers-100', callers, [topic, stream, batched]);
}

/** The client's process is warm for both, so the difference is the brokers'. */
async function compareNewBrokers({ recorder, directory }: PartContext, cluster: ReplicatedSystem): Promise<void> {
  const secondMs = recorder.size(1000, 100);
  await using warm = await openLoad('warm', cluster, 12);
  await recorder.warmUp('three brokers', coldLimits, () => warm.run(callers, 2 * secondMs));
  let starts = 0;
  await recorder.compare('new-brokers', 3, [{ name: 'streambus' }, warm], async (system) => {
    if (system === warm) return await warm.run(callers, 3 * secondMs);
    await using brokers = await startStreamBus(`${directory}/new-${++starts}`);
    await using load = await openLoad('new', brokers, 12);
    await load.run(callers, 3 * secondMs);
    return await load.run(callers, 4 * secondMs);
  });
}

type Load = Awaited<ReturnType<typeof openLoad>>;

async function openLoad(name: string, system: ReplicatedSystem, partitions: number, options?: TopicOptions) {
  const topic = await system.createTopic(`${name}-${partitions}`, partitions, options);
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
