import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

/** What became of one record that an application gave to its client. Times as of {@link monotonicMs}. */
export interface StreamedRecord {
  readonly partition: number;
  readonly sentMs: number;
  readonly respondedMs: number;
  /** Why the client gave it up; undefined when it was acknowledged. */
  readonly error: string | undefined;
}

/** What is produced, and to whom. */
export interface StreamOptions {
  /** The compiled `librdkafka-stream`. */
  readonly program: string;
  readonly bootstrap: string;
  readonly topic: string;
  /** Records go to the first so many partitions in turn. */
  readonly partitions: number;
  /** Between two records. */
  readonly intervalMs: number;
}

/** An application that produces steadily through librdkafka with its default settings. */
export interface Stream extends AsyncDisposable {
  /** Every record that has an outcome, in the order of the responses. */
  readonly records: readonly StreamedRecord[];
  /** Resolves with the first response that satisfies the test, of those to come and those that there are. */
  first(what: string, test: (record: StreamedRecord) => boolean): Promise<StreamedRecord>;
  /** Gives the client one record for each of the first so many partitions, at once. */
  burst(partitions: number): void;
  /** Produces no more; resolves when every record has an outcome. */
  end(): Promise<void>;
}

/** The clock that all processes of this machine share, in milliseconds. */
export function monotonicMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

const timeoutMs = 60_000;

/** Starts the application. */
export function startStream(options: StreamOptions): Stream {
  const { program, bootstrap, topic, partitions, intervalMs } = options;
  const intervalUs = String(Math.round(intervalMs * 1000));
  const child = spawn(program, [bootstrap, topic, String(partitions), intervalUs], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const ended = new Promise<void>((resolve) => child.once('close', () => resolve()));
  const records: StreamedRecord[] = [];
  const listeners = new Set<(record: StreamedRecord) => void>();
  createInterface(child.stdout).on('line', (line) => {
    const record = parseRecord(line);
    records.push(record);
    for (const listener of [...listeners]) listener(record);
  });
  const end = async (): Promise<void> => {
    child.stdin.end();
    await ended;
  };
  return {
    records,
    first(what, test) {
      const found = records.find(test);
      if (found !== undefined) return Promise.resolve(found);
      return new Promise((resolve, reject) => {
        const timer = setTimeout(() => reject(new Error(`not within ${timeoutMs} ms: ${what}`)), timeoutMs);
        const listener = (record: StreamedRecord): void => {
          if (!test(record)) return;
          clearTimeout(timer);
          listeners.delete(listener);
          resolve(record);
        };
        listeners.add(listener);
      });
    },
    burst: (count) => void child.stdin.write(`${count}\n`),
    end,
    async [Symbol.asyncDispose]() {
      child.kill('SIGKILL');
      await ended;
    },
  };
}

function parseRecord(line: string): StreamedRecord {
  const [partition, sentUs, respondedUs, error] = line.split(' ');
  return {
    partition: Number(partition),
    sentMs: Number(sentUs) / 1000,
    respondedMs: Number(respondedUs) / 1000,
    error,
  };
}
