// A test runner for Stryker. Its own for vitest starts a worker and loads the package for each mutant, which takes far longer
// than most tests here.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { MutantCoverage } from '@stryker-mutator/api/core';
import { declareClassPlugin, PluginKind } from '@stryker-mutator/api/plugin';
import {
  type DryRunResult,
  DryRunStatus,
  type MutantRunOptions,
  type MutantRunResult,
  MutantRunStatus,
  type TestRunner,
  type TestRunnerCapabilities,
  TestStatus,
} from '@stryker-mutator/api/test-runner';
import type { Job, JobResult, MeasuredTest, Settings } from './jobs.ts';
import { TestOrder } from './test-order.ts';
import { Worker } from './worker.ts';

const dryRunTimeoutMs = 300_000;

class WarmRunner implements TestRunner {
  readonly #settings: Settings = JSON.parse(process.env['MUTATION_SETTINGS'] ?? '');
  readonly #worker = new Worker(this.#settings, process.cwd());
  /** One of Stryker's processes measures the tests for all. */
  readonly #testsFile = join(process.cwd(), 'measured-tests.json');
  readonly #order = new TestOrder();
  /** Tests that fail without a mutant when they run alone. */
  readonly #unreliable = new Set<string>();
  #tests: readonly MeasuredTest[] | undefined;

  capabilities(): TestRunnerCapabilities {
    // Otherwise Stryker restarts this process for mutants that also run while a module loads.
    return { reloadEnvironment: true };
  }

  async dryRun(): Promise<DryRunResult> {
    const tests: MeasuredTest[] = [];
    const mutantCoverage: MutantCoverage = { static: {}, perTest: {} };
    for (const file of this.#settings.testFiles) {
      const result = await this.#worker.run({ file, testIds: undefined }, dryRunTimeoutMs);
      if (result?.coverage === undefined || result.failure !== undefined) {
        return { status: DryRunStatus.Error, errorMessage: `${file}: ${result?.failure?.message ?? 'does not end'}` };
      }
      tests.push(...result.tests);
      Object.assign(mutantCoverage.static, result.coverage.static);
      Object.assign(mutantCoverage.perTest, result.coverage.perTest);
    }
    writeFileSync(this.#testsFile, JSON.stringify(tests));
    return {
      status: DryRunStatus.Complete,
      tests: tests.map(({ id, name, elapsedMs }) => ({ id, name, timeSpentMs: elapsedMs, status: TestStatus.Success })),
      mutantCoverage,
    };
  }

  async mutantRun({ activeMutant, testFilter, hitLimit }: MutantRunOptions): Promise<MutantRunResult> {
    const { deadline = Number.POSITIVE_INFINITY, budgetMs = Number.POSITIVE_INFINITY } = this.#settings;
    if (Date.now() > deadline) return { status: MutantRunStatus.Error, errorMessage: 'the time is up' };
    this.#tests ??= JSON.parse(readFileSync(this.#testsFile, 'utf8')) as MeasuredTest[];
    const reaching = new Set(testFilter);
    const candidates = this.#tests.filter(({ id }) => reaching.has(id) && !this.#unreliable.has(id));
    const mutant = { id: activeMutant.id, hitLimit };
    let nrOfTests = 0;
    for (const batch of this.#order.batches(candidates, activeMutant.fileName, budgetMs)) {
      const result = await this.#run(batch, mutant);
      if (result !== undefined && result.failure === undefined) {
        nrOfTests += batch.length;
        continue;
      }
      const { testId, message = 'hangs or crashes' } = result?.failure ?? {};
      const suspects = batch.filter(({ id }) => testId === undefined || id === testId);
      if (!(await this.#passWithoutMutant(suspects))) continue;
      // A busy machine, or what an earlier mutant has left running, can fail a test too, but hardly before and after a pass.
      if (await this.#pass(suspects, mutant)) continue;
      if (result === undefined || result.hasTimedOut) return { status: MutantRunStatus.Timeout, reason: message };
      if (testId !== undefined) this.#order.recordKill(testId, activeMutant.fileName);
      const killedBy = suspects.map(({ id }) => id);
      return { status: MutantRunStatus.Killed, killedBy, failureMessage: message, nrOfTests };
    }
    return { status: MutantRunStatus.Survived, nrOfTests };
  }

  dispose(): Promise<void> {
    return this.#worker.close();
  }

  async #passWithoutMutant(tests: readonly MeasuredTest[]): Promise<boolean> {
    if (await this.#pass(tests)) return true;
    await this.#worker.stop();
    if (await this.#pass(tests)) return true;
    if (tests.length === 1) for (const { id } of tests) this.#unreliable.add(id);
    return false;
  }

  async #pass(tests: readonly MeasuredTest[], mutant?: Job['mutant']): Promise<boolean> {
    const result = await this.#run(tests, mutant);
    return result !== undefined && result.failure === undefined;
  }

  #run(tests: readonly MeasuredTest[], mutant: Job['mutant']): Promise<JobResult | undefined> {
    const usualMs = tests.reduce((sum, { elapsedMs }) => sum + elapsedMs, 0);
    const timeoutMs = Math.round(2000 + 5 * Math.max(...tests.map(({ elapsedMs }) => elapsedMs)));
    const job = { file: tests[0]?.file ?? '', testIds: tests.map(({ id }) => id), ...(mutant && { mutant }) };
    return this.#worker.run({ ...job, timeoutMs }, timeoutMs + 1000 + 3 * usualMs);
  }
}

export const strykerPlugins = [declareClassPlugin(PluginKind.TestRunner, 'warm-vitest', WarmRunner)];
