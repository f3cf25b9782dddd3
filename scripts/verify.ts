// npm run verify -- [--oldest-node]: checks the packages as users get them, on the oldest version of each supported line of Node, or only
// of the first.
import { parseArgs } from 'node:util';
import { manifestOf, root } from './verify/command.ts';
import { checkPublishable } from './verify/publishable.ts';

const { values } = parseArgs({ options: { 'oldest-node': { type: 'boolean' } } });
const versions = manifestOf(root).engines?.['node']?.match(/\d+\.\d+\.\d+/g) ?? [];
const { ok, output } = await checkPublishable(values['oldest-node'] ? versions.slice(0, 1) : versions);
console.log(ok ? 'The packages can be published.' : output);
process.exitCode = ok ? 0 : 1;
