import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import type { ReportedHookContext, Reporter, TestCase, TestModule, Vitest } from 'vitest/node';
import { whereIs } from './where-is.ts';

const isOrdinary = process.env['TEST_SET'] === 'ordinary';

/** Longer than a long test may take, unless it has a timeout of its own. */
const longLimitMs = 35 * 60_000;
/** The first files of a fresh clone compile most of the repository. */
const loadLimitMs = isOrdinary ? 120_000 : longLimitMs;
/** In this time a test that has timed out cleans up and reports its own error. */
const graceMs = isOrdinary ? 3000 : 5 * 60_000;
/** A timer with a longer delay fires at once. */
const maxTimerMs = 2 ** 31 - 1;
/** How long a stuck worker may take to say where it is. */
const maxResponseMs = isOrdinary ? 2000 : 20_000;

/** A call of a worker to vitest's main process: the method and its arguments. */
interface WorkerCall {
  readonly m?: string;
  readonly a?: readonly { readonly filepath: string }[];
}

/**
 * Ends a file in which nothing has happened for longer than any of its tests may take: what never returns to the event loop, or waits while a file
 * is loaded, has no time limit in vitest. Names the file, shows where its worker is, and kills that, which vitest counts as
 * a failure. TEST_STUCK_MS sets another limit.
 */
export default class StuckReporter implements Reporter {
  /** All are by the path of the test file. */
  readonly #workers = new Map<string, ChildProcess>();
  readonly #timers = new Map<string, NodeJS.Timeout>();
  readonly #limitsMs = new Map<string, number>();

  onInit(vitest: Vitest): void {
    // whereIs looks into them with the inspector.
    for (const project of vitest.projects) project.config.execArgv.push('--inspect-port=127.0.0.1:0');
    // Vitest does not tell a reporter which worker runs a file.
    subscribe('child_process', (message) => {
      const { process: child } = message as { readonly process: ChildProcess };
      child.on('message', ({ m: method, a: [file] = [] }: WorkerCall) => {
        if (method === 'onQueued' && file !== undefined) this.#workers.set(file.filepath, child);
      });
    });
  }

  onTestModuleQueued(module: TestModule): void {
    this.#limitsMs.set(module.moduleId, loadLimitMs);
    this.#watch(module);
  }

  onTestModuleCollected(module: TestModule): void {
    this.#limitsMs.set(module.moduleId, testLimitMs(module));
    this.#watch(module);
  }

  onHookEnd({ entity }: ReportedHookContext): void {
    // The hooks around each test count as a part of it.
    if (entity.type !== 'test') this.#watch(entity.type === 'module' ? entity : entity.module);
  }

  onTestCaseResult({ module }: TestCase): void {
    this.#watch(module);
  }

  onTestModuleEnd({ moduleId }: TestModule): void {
    clearTimeout(this.#timers.get(moduleId));
    this.#workers.delete(moduleId);
  }

  onTestRunEnd(): void {
    for (const timer of this.#timers.values()) clearTimeout(timer);
  }

  #watch(module: TestModule): void {
    const limitMs = Number(process.env['TEST_STUCK_MS'] ?? this.#limitsMs.get(module.moduleId) ?? loadLimitMs);
    clearTimeout(this.#timers.get(module.moduleId));
    this.#timers.set(
      module.moduleId,
      setTimeout(() => void this.#end(module, limitMs), limitMs),
    );
  }

  async #end({ moduleId, relativeModuleId }: TestModule, limitMs: number): Promise<void> {
    const worker = this.#workers.get(moduleId);
    if (worker?.connected !== true) return;
    console.log(`Nothing has happened for ${Math.round(limitMs / 1000)} s. Stuck: ${relativeModuleId}`);
    console.log(`worker ${worker.pid}: ${await whereIs(worker, Math.min(limitMs, maxResponseMs))}`);
    worker.kill('SIGKILL');
  }
}

function testLimitMs({ project, children }: TestModule): number {
  const { testTimeout, hookTimeout } = project.config;
  const defaultMs = isOrdinary && testTimeout > 0 ? Math.max(testTimeout, hookTimeout) + graceMs : longLimitMs;
  const longestMs = [...children.allTests()].reduce((most, { options }) => Math.max(most, options.timeout ?? 0), 0);
  return Math.min(Math.max(defaultMs, longestMs + graceMs), maxTimerMs);
}
