import { sep } from 'node:path';
import type { CodeSplittingGroup, OutputChunk } from 'rolldown';

/** Programs that share few modules with a broker, and must not load more. */
const smallPrograms = {
  base: /(?:write-worker|small-file-worker|load-bundle)\.ts$/,
  'command-base': /cli[\\/]main\.ts$/,
  'record-base': /record-worker\.ts$/,
};

/** Packages of which each command uses other modules, lowest first. */
const scatteredPackages = ['runtime', 'kafka', 'security', 'metadata', 'settings', 'broker-api'];

/**
 * Rolldown makes a chunk for each set of commands that share a module, so a broker would load 130 files. These groups
 * merge most of them, which saves a tenth of its startup time. A group also takes the dependencies of its modules
 * that no earlier group has, so there are no cycles.
 *
 * @param chunks - of a build without these groups
 */
export function groupStartModules(chunks: readonly OutputChunk[]): CodeSplittingGroup[] {
  const ofBroker = modulesLoadedBy(chunks, /src[\\/]broker[\\/]start\.ts$/);
  const programs = Object.entries(smallPrograms).map(([name, entry]) => {
    const modules = modulesLoadedBy(chunks, entry);
    return { name, priority: 1, test: (id: string) => ofBroker.has(id) && modules.has(id) };
  });
  const packages = scatteredPackages.map((name) => ({
    name,
    priority: name === 'runtime' ? 1 : 0,
    test: (id: string) => ofBroker.has(id) && id.includes(`${sep}${name}${sep}src${sep}`),
  }));
  return [...programs, ...packages];
}

function modulesLoadedBy(chunks: readonly OutputChunk[], entry: RegExp): Set<string> {
  const loaded = new Set(chunks.filter(({ moduleIds }) => moduleIds.some((id) => entry.test(id))));
  for (const { imports } of loaded) for (const chunk of chunks) if (imports.includes(chunk.fileName)) loaded.add(chunk);
  return new Set([...loaded].flatMap(({ moduleIds }) => moduleIds));
}
