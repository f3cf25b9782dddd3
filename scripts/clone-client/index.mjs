// `npm start` works on Node 20, so a first program in the clone should too. The client needs a later one, so the program starts
// again on the pinned Node, as the broker does. Imports run first, so none of the program's own statements has run yet.
import { exitLike, pinnedNode, run } from '../toolchain.mjs';

export * from './index.cjs';

if (Number.parseInt(process.versions.node, 10) < 22) {
  console.error(
    `Node ${process.versions.node} is too old for the client, so this program runs on the Node of the clone.`,
  );
  // Awaiting does not hold back the program's other imports. One that needs a later Node throws here, and must not end this
  // process, which passes signals on and waits for the exit code.
  process.on('uncaughtException', () => {});
  exitLike(await run(pinnedNode, [...process.execArgv, ...process.argv.slice(1)], { cwd: process.cwd() }));
  // A signal ends this process a moment later, and the program must not continue here.
  await new Promise(() => {});
}
