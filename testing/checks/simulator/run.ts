/** `npm run sim`: runs simulations from seeds. Exits with 1 if a seed fails, and with 2 for wrong arguments. */
import { run } from './src/cli/command.ts';

const args = process.argv.slice(2);
// pnpm hands on the `--` in front of what is meant for the script.
if (args[0] === '--') args.shift();
const exitCode = await run(args);
// A pipe takes a long trace in parts.
process.stdout.write('', () => process.exit(exitCode));
