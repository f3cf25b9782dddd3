import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setImmediate } from 'node:timers';
import { constants, runInThisContext, Script } from 'node:vm';
import { withInitialV8Flags } from '@streambus/runtime/node';
import { CacheDirectory } from './cache-directory.ts';
import { prepareCacheLocation } from './cache-location.ts';

interface Compiled {
  readonly name: string;
  readonly source: Buffer;
  readonly script: Script;
  /** How many processes, including this one, have contributed functions to the cached code. */
  readonly processes: number;
}

/**
 * Up to this many processes add functions to the cache, because a start with existing partitions calls different
 * functions than the first start in an empty directory.
 */
const maxProcesses = 3;

interface LoadedModule {
  exports: unknown;
}

const directory = import.meta.dirname;
const nodeRequire = createRequire(import.meta.url);
const loaded = new Map<string, LoadedModule>();
let cacheDirectory: CacheDirectory | undefined;
const unsaved: Compiled[] = [];

/**
 * Whether {@link loadBundle} can be used. Test runners such as Jest run code in a separate VM context, with different
 * `Error` and `Uint8Array` classes, so they must load the files themselves.
 */
export function canLoadBundle(): boolean {
  return runInThisContext('globalThis') === globalThis;
}

/**
 * Loads a file of the bundle, and the files that it requires, from compiled code.
 *
 * Node's own compile cache contains the functions that V8 compiles while it reads a file. Most functions are compiled
 * at their first call, which takes a quarter of the CPU time of a start. {@link saveCompiledCode} stores those as well.
 *
 * @param program - the program that uses the code
 * @returns the exports of the file
 */
export function loadBundle(name: string, program: string): unknown {
  cacheDirectory ??= openCache(program);
  return load(name);
}

/** Like {@link loadBundle}, for a process of our own: it also enables Node's compile cache, for the libraries that Node loads. */
export function runBundle(name: string, program: string): void {
  cacheDirectory = openCache(program);
  // Deno has no compile cache.
  if (cacheDirectory !== undefined) process.getBuiltinModule('node:module').enableCompileCache?.(cacheDirectory.path);
  load(name);
}

function openCache(program: string): CacheDirectory | undefined {
  const path = prepareCacheLocation(process.env);
  return path === undefined ? undefined : new CacheDirectory(path, program);
}

function load(name: string): unknown {
  const known = loaded.get(name);
  if (known !== undefined) return known.exports;
  const path = join(directory, name);
  // Node may already have loaded this file. Its cache also lists files that were only scanned for export names.
  const own = nodeRequire.cache[path];
  if (own?.loaded === true) return own.exports;
  const module = { exports: {}, id: path, filename: path };
  loaded.set(name, module);
  try {
    const run = compile(name, path);
    run.call(module.exports, module.exports, requireInBundle, module, path, directory);
  } catch (thrown) {
    loaded.delete(name);
    throw thrown;
  }
  return module.exports;
}

type ModuleFunction = (
  exports: unknown,
  require: unknown,
  module: LoadedModule,
  filename: string,
  dirname: string,
) => void;

function compile(name: string, path: string): ModuleFunction {
  const { text, source } = readScript(path);
  const stored = cacheDirectory?.read(name, source);
  const script = withInitialV8Flags(
    () =>
      new Script(text, {
        filename: path,
        ...(stored !== undefined && { cachedData: stored.code }),
        importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
      }),
  );
  const processes = stored === undefined || script.cachedDataRejected === true ? 0 : stored.processes;
  if (cacheDirectory !== undefined && processes < maxProcesses)
    unsaved.push({ name, source, script, processes: processes + 1 });
  return script.runInThisContext();
}

const functionStart = Buffer.from('(function (exports, require, module, __filename, __dirname) { ');
const functionEnd = Buffer.from('\n})');

/**
 * Reads a file and wraps it in a function, as Node does. The string is built in one piece, because V8 retains it and
 * some files are megabytes large.
 */
function readScript(path: string): { readonly text: string; readonly source: Buffer } {
  const file = openSync(path, 'r');
  try {
    const { size } = fstatSync(file);
    const end = functionStart.length + size;
    const bytes = Buffer.allocUnsafeSlow(end + functionEnd.length);
    functionStart.copy(bytes);
    functionEnd.copy(bytes, end);
    for (let at = functionStart.length; at < end;) {
      const read = readSync(file, bytes, at, end - at, null);
      if (read === 0) throw new Error(`${path} became shorter while it was read`);
      at += read;
    }
    // The files of the bundle are ASCII.
    return { text: bytes.toString('latin1'), source: bytes.subarray(functionStart.length, end) };
  } finally {
    closeSync(file);
  }
}

/** Like Node's `require`, for a file of the bundle. */
const requireInBundle: NodeJS.Require = Object.assign(
  (id: string): unknown => (id.startsWith('./') && id.endsWith('.cjs') ? load(id.slice('./'.length)) : nodeRequire(id)),
  nodeRequire,
);

/** Caches the compiled code of the next file. @returns false if no file was left */
function saveNext(): boolean {
  const next = unsaved.pop();
  if (next === undefined || cacheDirectory === undefined) return false;
  const { name, source, script, processes } = next;
  const code = withInitialV8Flags(() => script.createCachedData());
  cacheDirectory.write(name, source, { code, processes });
  if (unsaved.length === 0) cacheDirectory.removeOld();
  return true;
}

/** Caches the functions called so far for the next process. Yields to the event loop between files. */
export function saveCompiledCode(): void {
  setImmediate(() => {
    if (saveNext()) saveCompiledCode();
  });
}

/** Like {@link saveCompiledCode}, for a process that exits. */
export function saveCompiledCodeNow(): void {
  while (saveNext());
}
