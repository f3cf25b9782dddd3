// node scripts/prepare.mjs [SCRIPT]: installs what is missing and builds what has changed, and no more. Then runs a script with the
// Node that was installed, which a shell would not find when it has looked for `node` before. prepack.mjs bundles in this way.
import { resolve } from 'node:path';
import { exitLike, pinnedNode, prepare, run } from './toolchain.mjs';

const notReady = await prepare();
if (notReady !== undefined) exitLike(notReady);
const script = process.argv[2];
if (script !== undefined) exitLike(await run(pinnedNode, [resolve(script)]));
