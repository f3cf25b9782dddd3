import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { apiRoutes } from '@streambus/console';
import { offeredCommands } from './commands.ts';
import { offeredConsoleApi } from './console-api.ts';
import { offeredExports } from './exports.ts';
import { root } from './root.ts';
import { offeredByBroker, offeredConfiguration } from './served.ts';
import type { Surface } from './surface.ts';

/** What users can rely on today, except for the responses and results that `observed` records. */
export async function readOffered(listed: Surface): Promise<Surface> {
  const prefix = 'route ';
  const routes = [...listed.keys()]
    .filter((thing) => thing.startsWith(prefix))
    .map((thing) => thing.slice(prefix.length));
  const parts = [
    offeredExports(root),
    await offeredCommands(),
    await offeredConfiguration(root),
    await offeredByBroker(root, routes),
    offeredConsoleApi(apiRoutes),
    offeredWarnings(),
  ];
  return new Map(parts.flatMap((part) => [...part]));
}

/** A test of the repository rules keeps this table equal to the codes in the sources. */
function offeredWarnings(): Surface {
  const codes = readFileSync(join(root, 'docs/reference/warnings.md'), 'utf8').match(/(?<=^\| `)SB_\w+/gm) ?? [];
  return new Map(codes.map((code) => [`warning ${code}`, new Set()]));
}
