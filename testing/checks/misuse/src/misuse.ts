import { appendFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import type { Cases } from './cases.ts';
import { callsOf, publishedPackages, reachable, resolve } from './inventory.ts';
import { mutationsOf } from './mutations.ts';
import { Subjects } from './subjects.ts';
import { Trial } from './trial.ts';
import { openCompiler, type Shape } from './types.ts';
import { hangs, judge } from './verdict.ts';

export { reasons } from './cases.ts';
export type { Trial } from './trial.ts';
export { allowPort } from './watch-process.ts';

const logFile = process.env['MISUSE_LOG'];

/** A line is written before each call too, so that the last one names a call that has blocked or ended the process. */
function log(line: string): void {
  if (logFile !== undefined) appendFileSync(logFile, `${line}\n`);
}

/** Declares the misuse tests of a published package: one for each example, and one that no function lacks an example. */
export async function misuse(packageName: string, cases: Cases): Promise<void> {
  const published = publishedPackages().find(({ name }) => name === packageName);
  if (published === undefined) throw new Error(`${packageName} is not a published package`);
  const compiler = openCompiler([...published.entries.values()]);
  const values = new Map<string, unknown>();
  const shapes = new Map<string, Shape>();
  for (const [prefix, file] of published.entries) {
    const module: Readonly<Record<string, unknown>> = await import(pathToFileURL(file).href);
    for (const [name, shape] of compiler.exportsOf(file)) {
      if (!(name in module)) continue;
      values.set(prefix + name, module[name]);
      shapes.set(prefix + name, shape);
    }
  }
  const subjects = new Subjects(values, shapes, cases.examples);
  afterAll(async () => {
    compiler.close();
    await subjects.sharedTrial.close();
  });

  it('every function has an example or an exemption', () => {
    const idOf = (name: string): string | undefined => callsOf(resolve(shapes, name))[0]?.id;
    const exempt = Object.values(cases.exempt ?? {}).flatMap((names) => names.trim().split(/\s+/));
    const tested = new Set(Object.keys(cases.examples).map(idOf));
    const exemptShapes = new Map(exempt.map((name) => [name, resolve(shapes, name)]));
    const covered = new Set([...tested, ...reachable(exemptShapes, published).keys()]);
    const missing = [...reachable(shapes, published, (name) => exempt.includes(name))].filter(
      ([id]) => !covered.has(id),
    );
    const all = [...reachable(shapes, published).keys()];
    log(`${packageName}: ${all.length} functions, ${all.filter((id) => !tested.has(id)).length} of them exempt`);
    expect(missing.map(([, name]) => name).join(' ')).toBe('');
    expect(exempt.filter((name) => name in cases.examples)).toEqual([]);
  });

  const patterns = Object.values(cases.documented ?? {}).flat();
  const unused = new Set(patterns);
  let untried = Object.keys(cases.examples).length;

  for (const name of Object.keys(cases.examples)) {
    it(name, async () => {
      const findings: string[] = [];
      const args = await runExample(subjects, name);
      for (const mutation of mutationsOf(callsOf(resolve(shapes, name)), args, cases)) {
        const call = `${name}(${mutation.label})`;
        log(`call ${call}`);
        const verdict = await judge(subjects, name, mutation);
        if (verdict === undefined) continue;
        const pattern = verdict === hangs ? undefined : patterns.find((each) => matches(each, call));
        log(`${pattern === undefined ? 'finding' : 'documented'} ${call} ${verdict}`);
        if (pattern === undefined) findings.push(`${call} ${verdict}`);
        else unused.delete(pattern);
      }
      await runExample(subjects, name);
      untried--;
      if (findings.length > 0) throw new Error(`${findings.length} findings:\n${findings.join('\n')}`);
    });
  }

  // After a run of some examples, a pattern may belong to another one.
  afterAll(() => expect(untried === 0 ? [...unused] : [], 'patterns that match no finding').toEqual([]));
}

async function runExample(subjects: Subjects, name: string): Promise<readonly unknown[]> {
  const t = new Trial();
  try {
    const target = await subjects.target(name, t);
    const args = await target.args();
    await target.use((await target.call(args)).result);
    return args;
  } finally {
    await t.close();
  }
}

function matches(pattern: string, text: string): boolean {
  const parts = pattern.split('*').map((part) => part.replaceAll(/[^\w\s]/g, '\\$&'));
  return new RegExp(`^${parts.join('.*')}$`).test(text);
}
