import { mkdtemp, rm, statfs } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { makeTemporaryDirectory, runProgram } from '@streambus-testing/harness';
import { createLoad } from '../cluster/load.ts';
import type { Flush } from '../cluster/plan.ts';
import {
  createTopics,
  freeBackupBlocks,
  partitions,
  readMetric,
  recordBytes,
  type System,
  startTlsCluster,
  topic,
} from './cluster.ts';
import { type Second, startProducer } from './producer.ts';

const catchUpEveryMs = 60_000;
const watchEveryMs = 5000;
const minFreeBytes = 5e9;

export interface Plan {
  readonly system: System;
  readonly flush: Flush;
  readonly hasBackup: boolean;
  /** Records per second; 0 for as many as possible. */
  readonly rate: number;
  readonly warmUpSeconds: number;
  readonly durationSeconds: number;
}

export interface Result extends Plan {
  /** Without the warm-up. */
  readonly seconds: readonly Second[];
  /** What shows that the background work was done, by its name in the summary. It includes the warm-up. */
  readonly work: Readonly<Record<string, number>>;
}

/**
 * Starts a cluster and loads it. A run at a fixed rate has a consumer too.
 *
 * @param program - the compiled `librdkafka-bench`
 * @param owner - stops the processes if the run is interrupted
 */
export async function measure(plan: Plan, program: string, owner: AsyncDisposableStack): Promise<Result> {
  await runProgram('sync', []);
  await using stack = owner.use(new AsyncDisposableStack());
  const directory = stack.use(await makeTemporaryDirectory()).path;
  // Like a bucket, it does not share the brokers' disk.
  const backup = plan.hasBackup
    ? stack.adopt(await mkdtemp('/dev/shm/streambus-backup-'), (path) => rm(path, { recursive: true }))
    : undefined;
  const cluster = await startTlsCluster(plan.system, { directory, backup }, stack);
  await createTopics(cluster, plan.flush);

  const { bootstrap, properties } = cluster.clients;
  const durationMs = (plan.warmUpSeconds + plan.durationSeconds) * 1000;
  const endMs = performance.now() + durationMs;
  const producer = stack.use(await startProducer(program, cluster, plan.rate, durationMs));
  let isProducing = true;
  const produced = producer.finish().finally(() => {
    isProducing = false;
  });

  let consumedBytes = 0;
  const catchUp = async (): Promise<void> => {
    // Retention can delete the records that the consumer is about to read.
    const clients = { bootstrap, properties: `${properties}\nauto.offset.reset=earliest` };
    while (plan.rate > 0 && isProducing && performance.now() < endMs) {
      const readMs = Math.min(catchUpEveryMs, endMs - performance.now());
      const task = { contender: { ...cluster, clients }, topic, partitions, durationMs: readMs };
      consumedBytes += (await createLoad(program).consume('consume', task, Number.MAX_SAFE_INTEGER)).bytes;
    }
  };

  let peakDiskBytes = 0;
  let backupLagSeconds = 0;
  const watch = async (): Promise<void> => {
    while (isProducing) {
      await Promise.race([setTimeout(watchEveryMs), produced]);
      const { stdout } = await runProgram('du', ['-sk', directory]);
      peakDiskBytes = Math.max(peakDiskBytes, Number.parseInt(stdout.toString(), 10) * 1024);
      const { bavail, bsize } = await statfs(directory);
      if (bavail * bsize < minFreeBytes) throw new Error(`less than ${minFreeBytes / 1e9} GB are free in ${directory}`);
      if (backup === undefined) continue;
      await freeBackupBlocks(backup);
      backupLagSeconds = Math.max(backupLagSeconds, ...(await readMetric(cluster, 'streambus_backup_lag_seconds')));
    }
  };

  const [seconds] = await Promise.all([produced, catchUp(), watch()]);
  const megabytes = async (metric: string): Promise<number> =>
    (await readMetric(cluster, metric)).reduce((sum, bytes) => sum + bytes) / 1e6;
  const work = {
    'produced, MB': (seconds.reduce((sum, { records }) => sum + records, 0) * recordBytes) / 1e6,
    'consumed, MB': consumedBytes / 1e6,
    'peak on disk, MB': peakDiskBytes / 1e6,
    'read by compaction, MB': await megabytes('streambus_compacted_bytes_total'),
    ...(plan.hasBackup && {
      'written to the backup, MB': await megabytes('streambus_backup_saved_bytes_total'),
      'longest backup lag, s': backupLagSeconds,
    }),
  };
  return { ...plan, seconds: seconds.slice(plan.warmUpSeconds), work };
}
