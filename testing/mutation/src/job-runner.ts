// Runs in a worker of vitest.
import { existsSync, readFileSync } from 'node:fs';
import { flushCompileCache, registerHooks, stripTypeScriptTypes } from 'node:module';
import { connect } from 'node:net';
import { join, relative } from 'node:path';
import { performance } from 'node:perf_hooks';
import { createInterface } from 'node:readline';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { InstrumenterContext } from '@stryker-mutator/api/core';
import { inject, type RunnerTask, TestRunner, vi } from 'vitest';
import { startTests } from 'vitest/internal/browser';
import type { Job, JobResult, MeasuredTest, Settings } from './jobs.ts';

declare module 'vitest' {
  interface ProvidedContext {
    mutation: Settings & { readonly port: number; readonly sandbox: string };
  }
}

const { directory, sourceFiles, port, sandbox } = inject('mutation');
const coverage: NonNullable<InstrumenterContext['mutantCoverage']> = { static: {}, perTest: {} };
/** The instrumented code reads and writes this. */
const stryker: { [Key in keyof InstrumenterContext]: InstrumenterContext[Key] | undefined } = {
  mutantCoverage: coverage,
};
Object.assign(globalThis, { __stryker__: stryker });

const strippedSources = new Map<string, string>();
registerHooks({
  load(url, context, next) {
    if (!/^file:.*\.ts(\?job=\d+)?$/.test(url)) return next(url, context);
    const path = fileURLToPath(url);
    const inPackage = relative(directory, path);
    const hasCopy = !inPackage.startsWith('..') && existsSync(join(sandbox, inPackage));
    const read = (): string => readFileSync(hasCopy ? join(sandbox, inPackage) : path, 'utf8');
    if (!url.includes('?job=')) return { format: 'module-typescript', source: read(), shortCircuit: true };
    // Each job loads its test file under a new URL, for which Node's compile cache has nothing.
    const source = strippedSources.get(path) ?? stripTypeScriptTypes(read());
    strippedSources.set(path, source);
    return { format: 'module', source, shortCircuit: true };
  },
});

let jobCount = 0;

class JobRunner extends TestRunner {
  readonly tests: MeasuredTest[] = [];
  failure: JobResult['failure'];
  /** The id under which code outside of tests counts; undefined if nothing is measured. */
  setupId: string | undefined;
  #start = { cpu: process.cpuUsage(), ms: 0 };

  override importFile(path: string): unknown {
    return import(`${pathToFileURL(path)}?job=${jobCount}`);
  }

  /** Without this method, a test that calls `annotate` fails. */
  async onTestAnnotate(_test: RunnerTask, annotation: unknown): Promise<unknown> {
    return annotation;
  }

  override onBeforeRunTask(test: RunnerTask): Promise<void> {
    if (this.failure !== undefined) test.mode = 'skip';
    if (this.setupId !== undefined && test.mode === 'run') stryker.currentTestId = test.id;
    this.#start = { cpu: process.cpuUsage(), ms: performance.now() };
    return super.onBeforeRunTask(test);
  }

  override onAfterRunTask(test: RunnerTask): void {
    const { user, system } = process.cpuUsage(this.#start.cpu);
    const times = { cpuMs: (user + system) / 1000, elapsedMs: performance.now() - this.#start.ms };
    this.tests.push({ id: test.id, file: test.file.filepath, name: test.fullName, ...times });
    if (test.result?.state === 'fail') this.failure ??= { testId: test.id, message: messageOf(test) };
    stryker.currentTestId = this.setupId;
    super.onAfterRunTask(test);
  }
}

function messageOf(task: RunnerTask): string {
  return `${task.fullName}: ${task.result?.errors?.[0]?.message.slice(0, 300) ?? 'a hook has failed'}`;
}

/** Whether a test that has timed out still computes, and would slow all later ones. */
async function isBusy(): Promise<boolean> {
  const start = performance.eventLoopUtilization();
  await setTimeout(100);
  return performance.eventLoopUtilization(start).utilization > 0.5;
}

/** Takes over the worker, which from then on runs the plugin's jobs instead of vitest's files. */
export default class JobServer extends TestRunner {
  #current: JobRunner | undefined;

  async onBeforeCollect(): Promise<void> {
    // What runs while a module loads cannot be mutated later. Outside of a test, Stryker counts it as static.
    for (const file of sourceFiles) await import(pathToFileURL(join(directory, file)).href);
    // This process ends by SIGKILL.
    flushCompileCache();
    for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
      process.removeAllListeners(event).on(event, (error: unknown) => {
        const isExpected = process.listenerCount(event) > 1;
        if (this.#current !== undefined && !isExpected) this.#current.failure ??= { message: `${event}: ${error}` };
      });
    }
    const socket = connect({ port, host: '127.0.0.1', noDelay: true });
    socket.once('close', () => process.kill(process.pid, 'SIGKILL'));
    socket.write(`${process.pid}\n`);
    for await (const line of createInterface({ input: socket })) {
      socket.write(`${JSON.stringify(await this.#run(JSON.parse(line)))}\n`);
    }
  }

  async #run({ file, testIds, mutant, timeoutMs = 0 }: Job): Promise<JobResult> {
    jobCount++;
    // An instance that vitest has not set up reports nothing to its main process.
    const runner = Object.assign(new JobRunner({ ...this.config, testTimeout: timeoutMs }), {
      trace: this.trace,
      onCleanupWorkerContext: undefined,
    });
    this.#current = runner;
    runner.setupId = testIds === undefined ? 'setup' : undefined;
    coverage.perTest = {};
    Object.assign(Reflect.get(this, 'workerState'), { filepath: file });
    Object.assign(stryker, { activeMutant: mutant?.id, hitCount: 0, hitLimit: mutant?.hitLimit });
    stryker.currentTestId = runner.setupId;
    const [result] = await startTests([{ filepath: file, testIds }] as never, runner as never);
    vi.useRealTimers().restoreAllMocks().resetConfig();
    // Unhandled rejections are reported after this turn.
    await setImmediate();
    stryker.activeMutant = undefined;
    if (result?.result?.state === 'fail') runner.failure ??= { message: messageOf(result) };
    const hasTimedOut = runner.failure?.message.includes('Test timed out') ?? false;
    if (hasTimedOut && (await isBusy())) process.kill(process.pid, 'SIGKILL');
    if (testIds !== undefined) return { tests: [], failure: runner.failure, hasTimedOut };

    // Any test of the file may depend on what its hooks have run.
    const { setup, ...own } = coverage.perTest;
    const perTest = Object.fromEntries(runner.tests.map(({ id }) => [id, { ...setup, ...own[id] }]));
    return { tests: runner.tests, failure: runner.failure, coverage: { static: coverage.static, perTest } };
  }
}
