import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { startCluster } from 'streambus';

const program = fileURLToPath(new URL('./main-job.py', import.meta.url));

/** Whether librdkafka can be used from Python here. */
export const hasConfluentKafka: boolean = spawnSync('python3', ['-c', 'import confluent_kafka']).status === 0;

/** A program in Python that works with a cluster. */
export interface PythonClient extends AsyncDisposable {
  /** Resolves with the first line that passes; rejects when the program ends without one. */
  line(passes: (line: string) => boolean): Promise<string>;
  /** The last line; rejects when the program fails. */
  readonly result: Promise<string>;
}

/** Runs `main-job.py`. */
export function startPythonClient(...args: readonly string[]): PythonClient {
  const child = spawn('python3', [program, ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
  const lines: string[] = [];
  let errors = '';
  let onLine = (): void => {};
  createInterface(child.stdout).on('line', (line) => {
    lines.push(line);
    onLine();
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    errors += text;
  });
  const result = once(child, 'close').then(([code]) => {
    if (code === 0) return lines.at(-1) ?? '';
    throw new Error(`main-job.py ${args.join(' ')} ended with ${code}: ${errors}`);
  });
  result.catch(() => {});
  const passing = (passes: (line: string) => boolean): Promise<string> =>
    new Promise((resolve) => {
      onLine = () => {
        const found = lines.find(passes);
        if (found !== undefined) resolve(found);
      };
      onLine();
    });
  return {
    line: (passes) =>
      Promise.race([
        passing(passes),
        result.then((last) => {
          throw new Error(`main-job.py ended without such a line; the last was ${last}`);
        }),
      ]),
    result,
    async [Symbol.asyncDispose]() {
      child.kill('SIGKILL');
      await result.catch(() => {});
    },
  };
}

/** `startCluster` of the package that is installed in a directory. */
export function startClusterOf(directory: string): typeof startCluster {
  // By its path: the tests' own process would take the sources.
  return createRequire(join(directory, 'package.json'))(join(directory, 'node_modules', 'streambus')).startCluster;
}
