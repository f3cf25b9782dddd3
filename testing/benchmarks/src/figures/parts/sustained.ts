import { median } from '../../statistics.ts';
import type { TlsCluster } from '../../sustained/cluster.ts';
import {
  disruptions,
  measureDisruption,
  measureMaximum,
  startSyncedCluster,
  untilQuiet,
} from '../../sustained/disruptions.ts';
import { coldLimits, kafkaLimits } from '../../warm-up.ts';
import { compileLoadProgram, noteKafkaVersion, type PartContext } from '../part.ts';

/** Three brokers beside Apache Kafka with equal work: the maximum rate, and disruptions at half of the lower one. */
export async function measure(context: PartContext): Promise<void> {
  const { recorder, stack } = context;
  const program = await compileLoadProgram(context);
  await noteKafkaVersion(recorder);
  const clusters = [await startSyncedCluster(stack, 'streambus'), await startSyncedCluster(stack, 'kafka')];
  const windowMs = recorder.size(3000, 1000);
  const flood = async (cluster: TlsCluster) => ({ perSecond: await measureMaximum(program, cluster, windowMs) });
  for (const cluster of clusters) {
    const limits = cluster.name === 'streambus' ? coldLimits : kafkaLimits;
    await recorder.warmUp(`${cluster.name} under sustained load`, limits, () => flood(cluster));
  }

  const maxima = new Map(clusters.map((cluster) => [cluster, [] as number[]]));
  await recorder.compare('maximum', 3, clusters, async (cluster) => {
    await untilQuiet(cluster);
    const round = await flood(cluster);
    maxima.get(cluster)?.push(round.perSecond);
    return round;
  });
  const rate = Math.round(Math.min(...Array.from(maxima.values(), median)) / 2);

  for (const disruption of disruptions) {
    await recorder.compare(disruption, 3, clusters, async (cluster, round) => {
      // Restarting a whole Kafka cluster takes minutes, so a round restarts the next broker.
      const restartedIds = [1 + (round % cluster.pids.length)];
      const { worstP99Ms, durationSeconds, seconds, events } = await measureDisruption(
        program,
        cluster,
        disruption,
        rate,
        restartedIds,
      );
      console.log(`${cluster.name}: ${events.map(({ second, text }) => `${text} (${second} s)`).join(', ')}`);
      return { rate, worstP99Ms, durationSeconds, p99sMs: seconds.map(({ p99Ms }) => p99Ms) };
    });
  }
}
