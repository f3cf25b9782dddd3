import { ClientError, connect } from '@streambus/client';
import { runProgram } from '@streambus-testing/harness';
import { whenInSync } from '../broker/cluster-calls.ts';
import { cpuTimeMs, residentBytes } from '../broker/process-usage.ts';
import type { Flush } from './plan.ts';

/** A listener for measured clients. */
export interface ClientAccess {
  /** host:port, with commas between. */
  readonly bootstrap: string;
  /** Further properties of librdkafka: `key=value`, one on each line. */
  readonly properties: string;
}

/** A cluster that is measured, ours or another that speaks the protocol. */
export interface Contender {
  readonly name: string;
  /** host:port, with commas between: a plaintext listener, where topics are created. */
  readonly bootstrap: string;
  /** How measured clients connect, if not as those who create topics. */
  readonly clients?: ClientAccess;
  /** The brokers' processes, where they are known and on this machine. */
  readonly pids: readonly number[];
}

/** Makes a topic with three copies, which acknowledges by this rule; resolves when all of them are in sync. */
export async function createMeasuredTopic(
  { bootstrap }: Contender,
  name: string,
  partitions: number,
  flush: Flush,
  settings: Readonly<Record<string, string | number>> = {},
): Promise<void> {
  await using cluster = connect(bootstrap);
  const create = (config: Readonly<Record<string, string | number>>): Promise<void> =>
    cluster.admin.createTopic(name, { partitions, replicas: 3, config: { ...config, ...settings } });
  await create({ 'streambus.flush': flush }).catch((thrown) => {
    requireKafka(thrown);
    // Apache Kafka leaves records in the system's memory unless it is told after how many it has to sync.
    const synced = flush === 'acked' ? { 'flush.messages': 1 } : {};
    // It keeps deleted files for a minute, and those of several topics would fill the system's memory.
    return create({ ...synced, 'file.delete.delay.ms': 1000 });
  });
  await whenInSync(bootstrap.split(',')[0] ?? bootstrap, name);
}

/** Removes it, and its bytes from the disks. */
export async function deleteMeasuredTopic({ bootstrap }: Contender, name: string): Promise<void> {
  await using cluster = connect(bootstrap);
  await cluster.admin.deleteTopic(name);
}

/** Other brokers do not have our settings. */
function requireKafka(thrown: unknown): void {
  if (!(thrown instanceof ClientError) || thrown.kafkaError !== 'INVALID_CONFIG') throw thrown;
}

/** What one broker uses while something is measured. */
export interface BrokerUsage {
  /** Of one processor. */
  readonly processorShare: number;
  /** After it. */
  readonly residentBytes: number;
}

/** Does something, and tells what each broker used for it; nothing where their processes are not known. */
export async function withUsage<Result>(
  { pids }: Contender,
  run: () => Promise<Result>,
): Promise<{ readonly result: Result; readonly usage: readonly BrokerUsage[] }> {
  const before = pids.map(cpuTimeMs);
  const startedMs = performance.now();
  const result = await run();
  const elapsedMs = performance.now() - startedMs;
  const usage = pids.map((pid, index) => ({
    processorShare: (cpuTimeMs(pid) - (before[index] ?? Number.NaN)) / elapsedMs,
    residentBytes: residentBytes(pid),
  }));
  return { result, usage };
}

/**
 * Runs something while the processes of all other clusters are stopped: idle brokers cost the measured ones up to half of their throughput. What the
 * others have written is on the disks before: syncs of the measured ones would wait for it, for up to half a second.
 */
export async function whileOthersPause<Result>(
  contenders: readonly Contender[],
  measured: Contender,
  run: () => Promise<Result>,
): Promise<Result> {
  const others = contenders.filter((one) => one !== measured).flatMap(({ pids }) => pids);
  for (const pid of others) process.kill(pid, 'SIGSTOP');
  try {
    if (others.length > 0) await runProgram('sync', []);
    return await run();
  } finally {
    for (const pid of others) process.kill(pid, 'SIGCONT');
  }
}
