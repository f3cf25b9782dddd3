import { startLineProcess } from '@streambus-testing/harness';
import { partitions, recordBytes, type TlsCluster, topic } from './cluster.ts';

/** The records that were planned for one second. */
export interface Second {
  readonly records: number;
  readonly p99Ms: number;
  readonly worstMs: number;
}

export interface Producer extends AsyncDisposable {
  /** Ends the schedule with the current second. */
  stop(): void;
  /** Resolves when all records of the schedule are acknowledged. */
  finish(): Promise<Second[]>;
}

/**
 * Resolves when the producer's schedule begins.
 *
 * @param program - the compiled `librdkafka-bench`
 * @param rate - records per second; 0 for as many as possible
 */
export async function startProducer(
  program: string,
  { name, clients }: TlsCluster,
  rate: number,
  durationMs: number,
): Promise<Producer> {
  const parameters = ['sustain', clients.bootstrap, topic, recordBytes, durationMs, partitions, rate].map(String);
  const child = startLineProcess(program, parameters, { CLIENT_PROPERTIES: clients.properties });
  await child.until('the producer starts', (lines) => lines.length > 0, 120_000);
  return {
    stop: () => void child.kill('SIGTERM'),
    async finish() {
      if ((await child.ended) !== 0)
        throw new Error(`the producer failed against ${name}: ${child.stderr.slice(-500)}`);
      return child.lines.slice(1).map((line): Second => JSON.parse(line));
    },
    [Symbol.asyncDispose]: () => child[Symbol.asyncDispose](),
  };
}
