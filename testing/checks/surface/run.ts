/** `npm run surface`: adds to the list what is new, and removes nothing. README.md describes the arguments. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { exportsInSources } from './src/exports.ts';
import { listFile, root } from './src/root.ts';
import { formatSurface, mergeSurfaces, missingFrom, parseSurface, type Surface } from './src/surface.ts';

const listed = parseSurface(readFileSync(listFile, 'utf8'));
const targets = process.argv.slice(2);
const offered = (await Promise.all(targets.length === 0 ? [readAll()] : targets.map(read))).reduce(mergeSurfaces);
const added = missingFrom(offered, listed);
writeFileSync(listFile, formatSurface(mergeSurfaces(listed, offered)));
console.log(added.length === 0 ? 'nothing is new' : `added:\n${added.map((line) => `  ${line}`).join('\n')}`);

// The dynamic imports load the whole broker, which takes longer than reading one package.
async function read(target: string): Promise<Surface> {
  if (target.endsWith('.js')) return observeRelease(resolve(target));
  if (target === 'settings') return (await import('./src/settings.ts')).settingsInSources(root);
  return exportsInSources(root, [target]);
}

async function readAll(): Promise<Surface> {
  const observed = await observe();
  return mergeSurfaces(observed, await (await import('./src/offered.ts')).readOffered(listed));
}

async function observe(release?: string): Promise<Surface> {
  execFileSync(process.execPath, [join(root, 'scripts/prepare.mjs')], { stdio: 'inherit' });
  const { observeRegistry } = await import('./src/observed/registry.ts');
  const { observeCommands } = await import('./src/observed/commands.ts');
  return mergeSurfaces(await observeRegistry(release), await observeCommands(release));
}

async function observeRelease(release: string): Promise<Surface> {
  const observed = new Map(await observe(release));
  for (const [thing, parts] of observed) {
    const outcome = [...parts].find((part) => /^(exit|status)=/.test(part)) ?? '';
    if (listed.get(thing)?.has(outcome) === true) continue;
    console.log(`not added, because it ends with ${outcome} there: ${thing}`);
    observed.delete(thing);
  }
  return observed;
}
