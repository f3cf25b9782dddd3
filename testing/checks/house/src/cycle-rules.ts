import { posix } from 'node:path';
import type { Repository, SourceFile, Violation, WorkspacePackage } from './repository.ts';
import { readImports } from './syntax.ts';

export type Graph = ReadonlyMap<string, ReadonlySet<string>>;

/** Rejects import cycles between a package's source files, and between their directories. Type imports count. */
export function checkCycles(repository: Repository): Violation[] {
  return repository.packages.flatMap((pkg) => {
    const files = importsOf(pkg);
    return [...violations('files', files), ...violations('directories', betweenDirectories(files))];
  });
}

function violations(kind: 'files' | 'directories', graph: Graph): Violation[] {
  return findCycles(graph).map((cycle) => ({
    rule: 'cycles',
    where: cycle[0] ?? '',
    message: `${kind} import each other: ${[...cycle, cycle[0]].join(' -> ')}`,
  }));
}

function importsOf({ files }: WorkspacePackage): Graph {
  const sources = files.filter(({ path }) => !/\.test\.ts$|\/test\//.test(path));
  const paths = new Set(sources.map(({ path }) => path));
  return new Map(sources.map((file) => [file.path, new Set(targetsOf(file).filter((path) => paths.has(path)))]));
}

function targetsOf(file: SourceFile): readonly string[] {
  return readImports(file)
    .imports.filter(({ specifier }) => specifier.startsWith('.'))
    .map(({ specifier }) => posix.join(posix.dirname(file.path), specifier));
}

/** An index file only re-exports, so it is a separate node of the graph and not part of its directory. */
function graphNodeOf(path: string): string {
  return posix.basename(path) === 'index.ts' ? path : posix.dirname(path);
}

function betweenDirectories(files: Graph): Graph {
  const directories = new Map<string, Set<string>>();
  for (const [path, targets] of files) {
    const from = graphNodeOf(path);
    const uses = directories.get(from) ?? new Set();
    directories.set(from, uses);
    for (const target of targets) if (graphNodeOf(target) !== from) uses.add(graphNodeOf(target));
  }
  return directories;
}

/** One shortest cycle for each node that is on one, as long as no earlier cycle has that node. */
export function findCycles(graph: Graph): readonly (readonly string[])[] {
  const cycles: (readonly string[])[] = [];
  const known = new Set<string>();
  for (const start of [...graph.keys()].sort()) {
    if (known.has(start)) continue;
    const cycle = shortestCycle(graph, start);
    if (cycle === undefined) continue;
    cycles.push(cycle);
    for (const node of cycle) known.add(node);
  }
  return cycles;
}

function shortestCycle(graph: Graph, start: string): readonly string[] | undefined {
  const cameFrom = new Map<string, string>();
  const queue = [start];
  for (const node of queue) {
    for (const next of graph.get(node) ?? []) {
      if (next === start) {
        const cycle = [node];
        while (cycle[0] !== start) cycle.unshift(cameFrom.get(cycle[0] ?? start) ?? start);
        return cycle;
      }
      if (cameFrom.has(next)) continue;
      cameFrom.set(next, node);
      queue.push(next);
    }
  }
  return undefined;
}
