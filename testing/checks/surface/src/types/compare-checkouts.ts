import { join } from 'node:path';
import { type Project, SymbolFlags } from 'typescript/sync';
import { exportsOf, withProject } from '../compiler.ts';
import { promisedEntries } from '../entries.ts';
import { root } from '../root.ts';
import { Comparison } from './comparison.ts';
import { placeOf } from './shapes.ts';

/** Compiler options that resolve packages to their sources. */
export const sourceOptions: object = {
  customConditions: ['@streambus/source'],
  allowImportingTsExtensions: true,
  noEmit: true,
  types: ['node'],
  typeRoots: [join(root, 'node_modules', '@types')],
  // Otherwise the compiler would take two packages with the same name and version for one.
  deduplicatePackages: false,
};

/**
 * Lists the changes of exported types after which a program of an earlier checkout may not compile with a later one.
 * The checkouts need their dependencies, but no build. Exports that are gone are left to surface.txt.
 */
export function compareCheckouts(earlier: readonly string[], later: string): readonly string[] {
  const today = promisedEntries(later);
  const files = earlier.flatMap((checkout) =>
    [...promisedEntries(checkout)].flatMap(([name, { source }]) => {
      const now = today.get(name)?.source;
      return now === undefined ? [] : [[source, now] as const];
    }),
  );
  return withProject([...new Set(files.flat())], sourceOptions, (project) => {
    const comparison = new Comparison(project.checker);
    for (const [old, now] of files) addExports(comparison, project, old, now);
    return comparison.differences();
  });
}

/** A program receives the values, and may build a value of any type, if only for a test. */
function addExports(comparison: Comparison, project: Project, oldFile: string, file: string): void {
  const { checker } = project;
  const today = new Map(exportsOf(file, project).map(({ exported, declared }) => [exported.name, declared]));
  for (const { exported, declared: before } of exportsOf(oldFile, project)) {
    const after = today.get(exported.name);
    if (after === undefined) continue;
    const are = (flags: SymbolFlags): boolean => (before.flags & flags) !== 0 && (after.flags & flags) !== 0;
    const [old, now] = are(SymbolFlags.Value) ? checker.getTypeOfSymbol([before, after]) : [];
    if (old !== undefined && now !== undefined) comparison.add(placeOf(before), { old, now, flow: 'received' });
    if (!are(SymbolFlags.Type)) continue;
    const types = { old: checker.getDeclaredTypeOfSymbol(before), now: checker.getDeclaredTypeOfSymbol(after) };
    comparison.add(placeOf(before), { ...types, flow: 'supplied' });
  }
}
