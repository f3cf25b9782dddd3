import { Duplex } from 'node:stream';
import type { CliContext } from '@streambus/cli';
import { exitCodes, watchReader } from '@streambus/cli';
import { onProgrammingError, programmingErrorMessage, reportIfProgrammingError, toError } from '@streambus/runtime';
import {
  createNodeDisk,
  nodeClock,
  optimizeEarly,
  receiveSignals,
  tuneGarbageCollection,
} from '@streambus/runtime/node';
import { version } from '../broker/version.ts';
import { saveCompiledCode } from '../loading/load-bundle.ts';
import { exitProcess } from './exit-process.ts';

/** CLI commands have no logger, so bugs are printed until a broker installs its own handler for uncaught errors. */
const stopPrintingBugs = onProgrammingError((error) => {
  process.stderr.write(`streambus: ${programmingErrorMessage}: ${error.stack ?? error.message}\n`);
});

/** Commands access the process only through this context. */
export const processContext: CliContext = {
  environment: process.env,
  stdin: process.stdin,
  // Node represents pipes and terminals as sockets.
  isStdinFile: () => process.stdin.isTTY !== true && !(process.stdin instanceof Duplex),
  stdout: process.stdout,
  stderr: process.stderr,
  clock: nodeClock,
  disk: createNodeDisk(),
  handOverFiles:
    process.geteuid?.() === 0
      ? async (dataDir) => (await import('./hand-over-files.ts')).handOverFiles(dataDir)
      : undefined,
  // biome-ignore lint/nursery/noJsRestrictedProperties: no port exists when the process starts.
  startedAtMs: performance.timeOrigin,
  version: () => version,
  stopSignal,
  watchReader: (onGone) =>
    process.stdout instanceof Duplex && !process.stdout.isTTY ? watchReader(process.pid, onGone) : () => {},
  onUncaught(callback) {
    stopPrintingBugs();
    for (const event of ['uncaughtException', 'unhandledRejection']) {
      process.on(event, (thrown: unknown) => {
        reportIfProgrammingError(thrown);
        callback(toError(thrown));
        exitProcess(exitCodes.failed);
      });
    }
  },
  onExit: (callback) => process.once('exit', callback),
  saveCompiledCode() {
    // Saves Node's own compile cache, for the libraries that Node loaded. Deno has none.
    process.getBuiltinModule('node:module').flushCompileCache?.();
    saveCompiledCode();
  },
  optimizeEarly,
};

/** A signal to a process group arrives twice if a parent passes it on too, as `npx` and `timeout` do. */
const echoWithinMs = 100;

let stop: AbortController | undefined;

function stopSignal(): AbortSignal {
  if (stop !== undefined) return stop.signal;
  const controller = new AbortController();
  let wasSignaled = false;
  let echo: NodeJS.Signals | undefined;
  for (const name of ['SIGINT', 'SIGTERM'] as const) {
    process.on(name, () => {
      if (name === echo) return;
      if (wasSignaled) exitProcess(exitCodes.interrupted);
      wasSignaled = true;
      echo = name;
      // The further turn receives a signal that arrived while the event loop was busy.
      nodeClock.setTimer(echoWithinMs, () =>
        nodeClock.nextTurn(() => {
          echo = undefined;
        }),
      );
      controller.abort(name);
    });
  }
  // A closing terminal can send SIGHUP twice, so a second signal does not force an immediate exit.
  process.on('SIGHUP', () => controller.abort('SIGHUP'));
  receiveSignals(() => controller.abort('SIGTERM'), true);
  stop = controller;
  return controller.signal;
}

// A closed pipe, as with `| head`, is not a failure, but a full disk is.
let outputError: Error | undefined;
process.stdout.on('error', (error) => {
  if (!('code' in error && error.code === 'EPIPE')) outputError ??= error;
});
process.stderr.on('error', () => {});

/** Runs this process. @param run - resolves with the exit code */
export function runProcess(run: () => Promise<number>): void {
  tuneGarbageCollection();
  void run().then(async (code) => {
    await whenOutputIsRead();
    // The failure of the last write is reported in the next turn.
    nodeClock.nextTurn(() => {
      if (code !== exitCodes.done || outputError === undefined) exitProcess(code);
      process.stderr.write(`streambus: cannot write to stdout: ${outputError.message}\n`);
      exitProcess(exitCodes.failed);
    });
  });
}

/** An exit discards what does not fit into the pipe at stdout. A signal ends the wait. */
function whenOutputIsRead(): Promise<unknown> | undefined {
  if (process.stdout.writableLength === 0 || stop?.signal.aborted === true) return undefined;
  return new Promise((resolve) => {
    stop?.signal.addEventListener('abort', resolve);
    process.stdout.write('', resolve);
  });
}
