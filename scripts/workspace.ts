import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The directories of the workspace's packages, from the root: what the patterns of pnpm-workspace.yaml match. */
export function workspaceDirectories(root: string): string[] {
  const text = readFileSync(join(root, 'pnpm-workspace.yaml'), 'utf8');
  const list = /^packages:\n((?: +- .*\n)+)/m.exec(text)?.[1] ?? '';
  return [...list.matchAll(/- (\S+)/g)]
    .flatMap(([, pattern = '']) => expand(root, pattern))
    .filter((directory) => existsSync(join(root, directory, 'package.json')));
}

/** The only wildcard is a last `*`: every directory there. */
function expand(root: string, pattern: string): string[] {
  if (!pattern.endsWith('/*')) return [pattern];
  const parent = pattern.slice(0, -'/*'.length);
  if (!existsSync(join(root, parent))) return [];
  return readdirSync(join(root, parent))
    .sort()
    .map((name) => `${parent}/${name}`);
}
