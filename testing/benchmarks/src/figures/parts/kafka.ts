import { startBrokerProcess } from '@streambus-testing/harness';
import { type Contender, whileOthersPause } from '../../cluster/contender.ts';
import { startKafka } from '../../cluster/start.ts';
import { runTools, type Task } from '../../kafka-tools/tools.ts';
import { kafkaLimits } from '../../warm-up.ts';
import { noteKafkaVersion, type PartContext } from '../part.ts';

/** Kafka's own performance tools against one broker, with each system's defaults. */
export async function measure({ recorder, stack, directory }: PartContext): Promise<void> {
  await noteKafkaVersion(recorder);
  const settings = ['group.initial.rebalance.delay.ms=0'];
  const { bootstrap, pid } = stack.use(await startBrokerProcess({ dataDir: `${directory}/streambus`, settings }));
  const systems = [{ name: 'streambus', bootstrap, pids: [pid] }, await startKafka(stack, { directory, count: 1 })];
  let topics = 0;
  const run = (system: Contender, records: number, skipped: Task['skipped']) => {
    const task = { topic: `tools-${++topics}`, partitions: 12, records: recorder.size(records, 200), skipped };
    return whileOthersPause(systems, system, () => runTools(system, task));
  };
  for (const system of systems) {
    let windows = 0;
    await recorder.warmUp(`${system.name} under Kafka's tools`, kafkaLimits, async () => {
      // Only the producer's rate ends the warm-up, and the other tools would leave time for too few windows.
      const runsAll = recorder.size(windows++ % 3 === 0, false);
      const { produced } = await run(system, 200_000, runsAll ? [] : ['consume', 'latency']);
      return { perSecond: produced };
    });
  }
  await recorder.compare('tools-default', 3, systems, (system) => run(system, 600_000, []));
}
