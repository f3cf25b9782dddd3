import type { MeasuredTest } from './jobs.ts';

/** What it costs to load a test file again. */
const jobCostMs = 5;

/** Orders the tests that reach a mutant so that a failing one comes early: cheap tests, and those that killed its neighbors. */
export class TestOrder {
  /** The source files of the mutants that each test has killed. */
  readonly #kills = new Map<string, string[]>();

  recordKill(testId: string, sourceFile: string): void {
    this.#kills.set(testId, [...(this.#kills.get(testId) ?? []), sourceFile]);
  }

  /** Each batch has tests of one file. The rounds grow fourfold, so that a survivor loads each file only a few times. */
  batches(tests: readonly MeasuredTest[], sourceFile: string, budgetMs: number): MeasuredTest[][] {
    const ranked = tests.map((test) => {
      const kills = this.#kills.get(test.id) ?? [];
      const nearKills = kills.filter((file) => file === sourceFile).length;
      return { test, rank: (jobCostMs + costOf(test)) / (1 + kills.length + 20 * nearKills) };
    });
    const batches = new Map<string, MeasuredTest[]>();
    let spentMs = 0;
    for (const { test } of ranked.sort((a, b) => a.rank - b.rank)) {
      if (spentMs > budgetMs) break;
      spentMs += costOf(test);
      const key = `${Math.floor(Math.log2(1 + spentMs / 10) / 2)} ${test.file}`;
      if (!batches.has(key)) spentMs += jobCostMs;
      batches.set(key, [...(batches.get(key) ?? []), test]);
    }
    return [...batches.values()];
  }
}

/** Waiting costs less than computing, because other workers run meanwhile. */
function costOf({ cpuMs, elapsedMs }: MeasuredTest): number {
  return Math.max(cpuMs, elapsedMs / 4);
}
