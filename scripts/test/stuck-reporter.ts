import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { relative } from 'node:path';
import type { Reporter, TestModule, Vitest } from 'vitest/node';
import { whereIs } from './where-is.ts';

/** Longer than any single test may take. */
const defaultLimitMs = (process.env['TEST_SET'] === 'ordinary' ? 10 : 35) * 60_000;

/** How long a stuck worker may take to say where it is. */
const maxResponseMs = 20_000;

/**
 * Ends a run in which nothing has happened for longer than any test may take: what never returns to the event loop, or waits while a file
 * is loaded, has no time limit in vitest. Names the files, shows where their workers are, and kills these, which vitest counts as
 * failures. TEST_STUCK_MS sets another limit.
 */
export default class StuckReporter implements Reporter {
  readonly #limitMs = Number(process.env['TEST_STUCK_MS'] ?? defaultLimitMs);
  readonly #running = new Set<string>();
  readonly #workers = new Set<ChildProcess>();
  #timer: NodeJS.Timeout | undefined;
  #root = '';

  onInit(vitest: Vitest): void {
    this.#root = vitest.config.root;
    // whereIs looks into them with the inspector.
    for (const project of vitest.projects) project.config.execArgv.push('--inspect-port=127.0.0.1:0');
    subscribe('child_process', (message) => {
      const { process: child } = message as { readonly process: ChildProcess };
      this.#workers.add(child);
      child.once('exit', () => this.#workers.delete(child));
    });
  }

  onTestModuleQueued(module: TestModule): void {
    this.#running.add(this.#nameOf(module));
    this.#happened();
  }

  onTestCaseResult(): void {
    this.#happened();
  }

  onTestModuleEnd(module: TestModule): void {
    this.#running.delete(this.#nameOf(module));
    this.#happened();
  }

  onTestRunEnd(): void {
    clearTimeout(this.#timer);
  }

  #nameOf(module: TestModule): string {
    return relative(this.#root, module.moduleId);
  }

  #happened(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#end(), this.#limitMs);
  }

  async #end(): Promise<void> {
    const seconds = Math.round(this.#limitMs / 1000);
    console.log(`Nothing has happened for ${seconds} s. Stuck: ${[...this.#running].join(', ')}`);
    this.#running.clear();
    for (const worker of this.#workers) {
      if (!worker.spawnargs.some((arg) => /workers[\\/]forks\.js$/.test(arg))) continue;
      console.log(`worker ${worker.pid}: ${await whereIs(worker, Math.min(this.#limitMs, maxResponseMs))}`);
      worker.kill('SIGKILL');
    }
  }
}
