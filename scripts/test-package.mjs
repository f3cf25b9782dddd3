// `npm test -- ARGS` in a package's directory: runs its ordinary tests. ARGS are vitest's.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { closingLine } from './closing-line.mjs';
import { exitLike, pinnedNode, prepare, run, selectTests, toolchainEnvironment } from './toolchain.mjs';

const { name } = JSON.parse(readFileSync('package.json', 'utf8'));

selectTests('ordinary');
// Tests run from source. These tasks bundle the broker only for a package whose tests depend on it.
const notReady = await prepare(['bundle', 'broker', `--filter=${name}...`]);
if (notReady !== undefined) console.log(closingLine({ passed: 0, failed: 0, skipped: 0 }, false));
const args = [join('scripts', 'test', 'run.ts'), '--project', name, '--passWithNoTests', ...process.argv.slice(2)];
exitLike(notReady ?? (await run(pinnedNode, args, { env: toolchainEnvironment() })));
