import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { API, type Symbol as Declaration, type Project, SymbolFlags } from 'typescript/sync';

/** Opens files with the compiler, as a strict program would. Nothing is checked until `read` asks for it. */
export function withProject<Result>(
  files: readonly string[],
  options: object,
  read: (project: Project) => Result,
): Result {
  const directory = mkdtempSync(join(tmpdir(), 'streambus-surface-'));
  const config = join(directory, 'tsconfig.json');
  const lib = ['es2024', 'esnext.disposable'];
  const compilerOptions = { module: 'nodenext', target: 'es2024', lib, types: [], strict: true, ...options };
  writeFileSync(config, JSON.stringify({ compilerOptions, files }));
  const api = new API();
  try {
    const project = api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config);
    if (project === undefined) throw new Error(`the compiler does not open ${config}`);
    return read(project);
  } finally {
    api.close();
    rmSync(directory, { recursive: true });
  }
}

/** The symbols that a file exports, each with the declaration that it stands for. */
export function exportsOf(
  file: string,
  { program, checker }: Project,
): readonly { readonly exported: Declaration; readonly declared: Declaration }[] {
  const source = program.getSourceFile(file);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${file} does not exist or exports nothing; run npm run build`);
  return checker.getExportsOfModule(module).map((exported) => ({
    exported,
    declared: (exported.flags & SymbolFlags.Alias) === 0 ? exported : checker.getAliasedSymbol(exported),
  }));
}
