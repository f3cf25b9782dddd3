import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { resolveConfig } from 'streambus/internal';
import { offeredCommands } from './commands.ts';
import { exportsInSources } from './exports.ts';
import type { Surface } from './surface.ts';

/** All lines that a new setting changes, without a build or a broker. */
export async function settingsInSources(root: string): Promise<Surface> {
  const names = [
    ...resolveConfig([]).entries.map(({ key }) => `config ${key}`),
    ...documentedTopicConfigs(root).map((name) => `topic-config ${name}`),
  ];
  return new Map([
    ...names.map((name) => [name, new Set<string>()] as const),
    ...(await offeredCommands()),
    ...exportsInSources(root, ['streambus', 'metadata']),
  ]);
}

/** The names in the reference, which is generated from the settings. */
export function documentedTopicConfigs(root: string): string[] {
  return readFileSync(join(root, 'docs/reference/topic-settings.md'), 'utf8').match(/(?<=^### `)[^`]+/gm) ?? [];
}
