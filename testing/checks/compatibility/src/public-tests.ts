import { posix } from 'node:path';
import { type Checkout, type EntryPoint, entryPointsOf, isProductSource } from './checkout.ts';

/** The tests of a release that use the product as a program can, through its entry points. */
export interface PublicTests {
  readonly files: readonly string[];
  /** The new text of each file that imported a public name from an inner module, and now imports it from the entry point. */
  readonly rewritten: ReadonlyMap<string, string>;
}

/**
 * Files that only connect tests to the product, and have to follow its internals. The tests of a release get today's version of
 * them, so these must keep their exports.
 */
export const adapters: readonly string[] = [
  'packages/client/src/connection/node-ports.ts',
  'testing/libraries/broker/src/run-command.ts',
];

/** The ordinary tests of what users run. Those of other private packages are about interfaces that users cannot import. */
const candidates =
  /^(packages|apps|examples|internal\/(tools\/(console|test-kit)|services\/[^/]+)\/test|testing\/checks\/clients)\/.*(?<!\.long)\.test\.ts$/;

/** The long tests of commands. Only these run them as processes, and so see what a signal or a pipe does to an exit code. */
const longCandidates =
  /^(apps\/broker\/test\/(cli-.*|restore-topic)|internal\/services\/[^/]+\/test\/.*command)\.long\.test\.ts$/;

export function isLong(file: string): boolean {
  return file.endsWith('.long.test.ts');
}

/** An import or re-export of values from a relative path, or else any other mention of a file, such as a program that a test starts. */
const reference = /^(?:import|export) (type )?(\{[^}]*\}|\*[^']*?|\w+) from '(\.[^']+)';|'(\.{1,2}\/[^']+\.ts)'/gm;

/** Finds the test files from which no chain of imports leads to a name that the release did not export. */
export function findPublicTests(release: Checkout): PublicTests {
  const entryPoints = entryPointsOf(release);
  const exported = exportedValues(release);
  const existing = new Set(release.files);
  const rewritten = new Map<string, string>();
  /** The files outside the product that each file needs, or undefined if it needs the product's internals. */
  const needs = new Map<string, readonly string[] | undefined>();

  const entryPointFor = (target: string, bindings: string): EntryPoint | undefined =>
    entryPoints.find(
      ({ name, directory }) =>
        target.startsWith(`${directory}/`) && valuesOf(bindings).every((value) => exported.has(`${name} ${value}`)),
    );

  const read = (file: string): readonly string[] | undefined => {
    const needed: string[] = [];
    let usesInternals = false;
    const before = release.read(file);
    const after = before.replace(reference, (text, isType, bindings?: string, imported?: string, named?: string) => {
      const path = imported ?? named ?? '';
      const target = posix.join(posix.dirname(file), path);
      const isProvided = adapters.includes(target) || entryPoints.some((entryPoint) => entryPoint.file === target);
      if (isType || isProvided || !existing.has(target)) return text;
      if (!isProductSource(target)) {
        needed.push(target);
        return text;
      }
      const entryPoint = bindings === undefined ? undefined : entryPointFor(target, bindings);
      if (entryPoint !== undefined)
        return text.replace(path, `./${posix.relative(posix.dirname(file), entryPoint.file)}`);
      usesInternals = true;
      return text;
    });
    if (after !== before) rewritten.set(file, after);
    return usesInternals ? undefined : needed;
  };

  const isPublic = (test: string): boolean => {
    const reached = new Set([test]);
    for (const file of reached) {
      if (!needs.has(file)) needs.set(file, read(file));
      const needed = needs.get(file);
      if (needed === undefined) return false;
      for (const other of needed) reached.add(other);
    }
    return true;
  };

  const files = release.files.filter((file) => (candidates.test(file) || longCandidates.test(file)) && isPublic(file));
  return { files, rewritten };
}

/** `ENTRY NAME` for each function, class and constant on the release's own list of its public names. */
function exportedValues(release: Checkout): ReadonlySet<string> {
  const lines = release.read('testing/checks/surface/surface.txt').matchAll(/^export (\S+) (?:value|class) (\w+)/gm);
  return new Set([...lines].map(([, entryPoint, name]) => `${entryPoint} ${name}`));
}

/** `{ a, type B, c as d }` imports the values `a` and `c`. */
function valuesOf(bindings: string): string[] {
  return bindings
    .replace(/[{}]/g, '')
    .split(',')
    .map((binding) => binding.trim().split(' ')[0] ?? '')
    .filter((name) => name !== '' && name !== 'type');
}
