import { startBrokerProcesses } from '@streambus-testing/harness';
import { residentBytes } from '../../broker/process-usage.ts';
import { measureIdleMemory, measureLibraryStarts, startOnce } from '../../broker/start-up.ts';
import { createTopics, writeFirstRecord, writeToEach } from '../../scale/many-topics.ts';
import { restart } from '../../scale/restart.ts';
import type { PartContext } from '../part.ts';

const mebibyte = 2 ** 20;
const alone = [{ name: 'streambus' }];

/** The start and the memory of one broker, empty and with many partitions. */
export async function measure({ recorder, directory }: PartContext): Promise<void> {
  // The first start fills the page cache and the compile cache.
  await startOnce();
  await recorder.compare('start', 5, alone, async () => ({
    ...(await startOnce()),
    ...(await measureLibraryStarts(3)),
  }));
  await recorder.compare('idle', 3, alone, async () => ({
    residentMiB: (await measureIdleMemory(recorder.size(3000, 100))) / mebibyte,
  }));
  let starts = 0;
  for (const partitions of [1000, 10_000]) {
    await recorder.compare(`partitions-${partitions}`, 3, alone, async () => {
      await using cluster = await startBrokerProcesses({ dataDir: `${directory}/${++starts}`, count: 1 });
      const { port, pid } = cluster.of(1);
      const topics = await createTopics(port, recorder.size(partitions, 100), 1);
      await writeToEach(port, topics);
      const residentMiB = residentBytes(pid) / mebibyte;
      const { firstRecordMs } = await restart(cluster, 'kill', () => writeFirstRecord([port], topics[0] ?? ''));
      return { residentMiB, firstRecordMs };
    });
  }
}
