// `npm test -- ARGS` and `npm run test:long -- ARGS`: installs, builds, and runs the tests. The last line counts them.
//
// TEST_NODE=host runs the tests on the Node that runs this script instead of the pinned one, to try other versions.
import { join } from 'node:path';
import { closingLine } from './closing-line.mjs';
import { exitLike, pinnedNode, prepare, run, selectTests, toolchainEnvironment } from './toolchain.mjs';

const [set = 'ordinary', ...args] = process.argv.slice(2);
const onHost = process.env['TEST_NODE'] === 'host';

if (set === 'ordinary' && args.length === 0 && !onHost) {
  exitLike(await run(process.execPath, [join('scripts', 'check.mjs'), 'test']));
} else {
  selectTests(set);
  const notReady = await (set === 'ordinary' ? prepare(['bundle']) : prepare());
  if (notReady !== undefined) console.log(closingLine({ passed: 0, failed: 0, skipped: 0 }, false));
  const [node, env] = onHost ? [process.execPath, process.env] : [pinnedNode, toolchainEnvironment()];
  exitLike(notReady ?? (await run(node, [join('scripts', 'test', 'run.ts'), ...args], { env })));
}
