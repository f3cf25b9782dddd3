import { connect } from '@streambus/client';
import { javaLibraries } from '@streambus-testing/ecosystem';
import { runProgram } from '@streambus-testing/harness';
import { whenInSync } from '../broker/cluster-calls.ts';
import { cpuTimeMs } from '../broker/process-usage.ts';
import { type Contender, deleteMeasuredTopic } from '../cluster/contender.ts';

const recordBytes = 1000;
const producerBufferBytes = 32 * 1024 * 1024;
const latencyRecords = 3000;

/** Records per second, the brokers' CPU time per record, and the mean end-to-end latency. */
export type Figures = Readonly<
  Record<'produced' | 'produceCpuUs' | 'consumed' | 'consumeCpuUs' | 'endToEndMs', number>
>;

export interface Task {
  readonly topic: string;
  readonly partitions: number;
  readonly records: number;
  /** The tools that are left out. Their figures are NaN. */
  readonly skipped: readonly ('consume' | 'latency')[];
}

/** Runs Kafka's three performance tools on a new topic that has a replica on every broker. @throws MissingError */
export async function runTools(contender: Contender, task: Task): Promise<Figures> {
  const { topic, partitions, records, skipped } = task;
  const { name, bootstrap, pids } = contender;
  const classPath = `${await javaLibraries('tools.xml')}/*`;
  const brokersMs = (): number => pids.reduce((sum, pid) => sum + cpuTimeMs(pid), 0);
  const run = async (tool: string, options: string, result: RegExp): Promise<[figure: number, cpuUs: number]> => {
    const parameters = ['--bootstrap-server', bootstrap, '--topic', topic, ...options.split(' ')];
    const beforeMs = brokersMs();
    const { code, stdout, stderr } = await runProgram(
      'java',
      ['-cp', classPath, `org.apache.kafka.tools.${tool}`, ...parameters],
      { timeoutMs: 3_600_000 },
    );
    const { figure, count = records } = result.exec(stdout.toString())?.groups ?? {};
    if (code !== 0 || figure === undefined || Number(count) < records)
      throw new Error(`${tool} against ${name} failed: ${stdout.toString().slice(-500)}${stderr.slice(-500)}`);
    return [Number(figure), ((brokersMs() - beforeMs) * 1000) / records];
  };

  await using cluster = connect(bootstrap);
  await cluster.admin.createTopic(topic, { partitions, replicas: pids.length });
  await whenInSync(bootstrap.split(',')[0] ?? bootstrap, topic);
  const notMeasured = [Number.NaN, Number.NaN] as const;
  // The measured time includes draining what the warm-up left in the producer's buffer, so a short run has none.
  const warmUpRecords = records * recordBytes > 15 * producerBufferBytes ? records / 2 : 0;
  const [produced, produceCpuUs] = await run(
    'ProducerPerformance',
    `--num-records ${records} --record-size ${recordBytes} --throughput -1 --warmup-records ${warmUpRecords}`,
    // Only the last lines have percentiles: for all records, and for those after the warm-up.
    /^(?<count>\d+) records sent, (?:.* 99th.*\s+\d+ steady state records sent, )?(?<figure>[\d.]+) records\/sec.* 99th/m,
  );
  const [consumed, consumeCpuUs] = skipped.includes('consume')
    ? notMeasured
    : await run(
        'ConsumerPerformance',
        `--num-records ${records} --timeout 60000`,
        // The fifth column is `data.consumed.in.nMsg`. The last one, `fetch.nMsg.sec`, leaves out joining the group.
        /^(?:[^,\n]+, ){4}(?<count>\d+), .*, (?<figure>[\d.]+)$/m,
      );
  const [endToEndMs] = skipped.includes('latency')
    ? notMeasured
    : await run(
        'EndToEndLatency',
        `--num-records ${Math.min(records, latencyRecords)} --producer-acks all --record-size ${recordBytes}`,
        /^Avg latency: (?<figure>[\d.]+)/m,
      );
  await deleteMeasuredTopic(contender, topic);
  await runProgram('sync', []);
  return { produced, produceCpuUs, consumed, consumeCpuUs, endToEndMs };
}
