import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { createVitest, type Vitest } from 'vitest/node';
import { repositoryRoot } from '../../../scripts/toolchain.mjs';
import type { Job, JobResult, Settings } from './jobs.ts';

/** Each job leaves a copy of its test file in the memory of the process. */
const maxJobsPerProcess = 1500;
const loadTimeoutMs = 120_000;

interface WorkerProcess {
  readonly pid: number;
  readonly socket: Socket;
  readonly lines: AsyncIterator<string>;
  readonly ended: Promise<unknown>;
  readonly loadedFiles: Set<string>;
  jobCount: number;
}

/** A worker of vitest that keeps the package loaded between jobs. It starts when it is needed. */
export class Worker {
  readonly #settings: Settings;
  readonly #sandbox: string;
  #vitest: Vitest | undefined;
  #process: WorkerProcess | undefined;

  constructor(settings: Settings, sandbox: string) {
    this.#settings = settings;
    this.#sandbox = sandbox;
  }

  /** @returns undefined if the job hangs or its process crashes */
  async run(job: Job, timeoutMs: number): Promise<JobResult | undefined> {
    if ((this.#process?.jobCount ?? 0) > maxJobsPerProcess) await this.stop();
    this.#process ??= await this.#start();
    const running = this.#process;
    if (job.testIds !== undefined && !running.loadedFiles.has(job.file)) {
      // Modules must not load under a mutant, or within its timeout.
      const loaded = await this.#send(running, { file: job.file, testIds: ['none'] }, loadTimeoutMs);
      if (loaded === undefined) throw new Error(`cannot load ${job.file}`);
    }
    running.loadedFiles.add(job.file);
    return this.#send(running, job, timeoutMs);
  }

  async stop(): Promise<void> {
    const running = this.#process;
    this.#process = undefined;
    if (running === undefined) return;
    if (running.socket.readable) process.kill(running.pid, 'SIGKILL');
    await running.ended;
  }

  async close(): Promise<void> {
    await this.stop();
    await this.#vitest?.close();
  }

  async #send(running: WorkerProcess, job: Job, timeoutMs: number): Promise<JobResult | undefined> {
    running.jobCount++;
    running.socket.write(`${JSON.stringify(job)}\n`);
    const { promise, resolve } = Promise.withResolvers<IteratorResult<string> | undefined>();
    const timer = setTimeout(resolve, timeoutMs, undefined);
    running.lines.next().then(resolve, () => resolve(undefined));
    const line = await promise;
    clearTimeout(timer);
    if (line?.done === false) return JSON.parse(line.value);
    await this.stop();
    return undefined;
  }

  async #start(): Promise<WorkerProcess> {
    this.#vitest ??= await this.#createVitest();
    const server = createServer({ noDelay: true }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    this.#vitest.provide('mutation', { ...this.#settings, port, sandbox: this.#sandbox });
    const anyFile = this.#settings.testFiles[0] ?? '';
    const ended = this.#vitest.runTestSpecifications(
      this.#vitest.projects.map((one) => one.createSpecification(anyFile)),
    );
    const first = await Promise.race([once(server, 'connection') as Promise<[Socket]>, ended]);
    server.close();
    if (!Array.isArray(first)) throw new Error(`the worker has not started: ${JSON.stringify(first.unhandledErrors)}`);
    const [socket] = first;
    // A broken connection ends the lines.
    socket.on('error', () => {});
    const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
    const pid = Number((await lines.next()).value);
    return { pid, socket, lines, ended, loadedFiles: new Set(), jobCount: 0 };
  }

  async #createVitest(): Promise<Vitest> {
    process.chdir(repositoryRoot);
    const vitest = await createVitest({ watch: false, reporters: [{}], cache: false, onConsoleLog: () => false });
    for (const { config } of vitest.projects) {
      config.runner = join(import.meta.dirname, 'job-runner.ts');
      config.execArgv.push('--max-old-space-size=2048', '--min-semi-space-size=32', '--single-threaded-gc');
    }
    return vitest;
  }
}
