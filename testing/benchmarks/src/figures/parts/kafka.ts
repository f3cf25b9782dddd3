import { startBrokerProcess } from '@streambus-testing/harness';
import { type Contender, whileOthersPause } from '../../cluster/contender.ts';
import { startKafka } from '../../cluster/start.ts';
import { runTools, type Task } from '../../kafka-tools/tools.ts';
import { coldLimits } from '../../warm-up.ts';
import { noteKafkaVersion, type PartContext } from '../part.ts';

/** Kafka's own performance tools against one broker, with each system's defaults and with equal durability. */
export async function measure({ recorder, stack, directory }: PartContext): Promise<void> {
  await noteKafkaVersion(recorder);
  const settings = ['group.initial.rebalance.delay.ms=0'];
  const { bootstrap, pid } = stack.use(await startBrokerProcess({ dataDir: `${directory}/streambus`, settings }));
  const systems = [{ name: 'streambus', bootstrap, pids: [pid] }, await startKafka(stack, { directory, count: 1 })];
  let topics = 0;
  const run = (system: Contender, flush: Task['flush'], records: number, skipped: Task['skipped']) => {
    const task = { topic: `tools-${++topics}`, partitions: 12, flush, records: recorder.size(records, 200), skipped };
    return whileOthersPause(systems, system, () => runTools(system, task));
  };
  for (const system of systems) {
    await recorder.warmUp(`${system.name} under Kafka's tools`, coldLimits, async () => {
      const { produced } = await run(system, 'default', 200_000, recorder.size([], ['consume', 'latency']));
      return { perSecond: produced };
    });
  }
  await recorder.compare('tools-default', 3, systems, (system) => run(system, 'default', 600_000, []));
  await recorder.compare('tools-synced', 3, systems, async (system) => {
    const { produced, produceCpuUs } = await run(system, 'acked', 100_000, ['consume', 'latency']);
    return { produced, produceCpuUs };
  });
}
