import type { ChildProcess } from 'node:child_process';
import { readSync } from 'node:fs';
import { isWindows } from '../ports/paths.ts';
import { systemCode } from './node-errors.ts';

/*
 * Windows has no signals: Node ends a process at once for SIGTERM, and knows no SIGSTOP. There, a parent sends them as
 * messages on the `ipc` channel. A stopped child blocks in a read of its stdin, and a byte there lets it continue.
 */
const terminateMessage = 'streambus-signal SIGTERM';
const stopMessage = 'streambus-signal SIGSTOP';

/**
 * Returns a function that sends signals to a child. On Windows, the child needs an `ipc` channel and a pipe as stdin,
 * and must call {@link receiveSignals}.
 *
 * @param terminatesByMessage - sends SIGTERM as a message on all systems, so that the child can tell it from a real one
 */
export function createSignalSender(child: ChildProcess, terminatesByMessage = false): (signal: NodeJS.Signals) => void {
  // Errors mean that the child has ended.
  const send = (message: string): void => void child.send(message, () => {});
  if (!isWindows) {
    const kill = 'deno' in process.versions ? sendById(child) : (signal: NodeJS.Signals) => void child.kill(signal);
    return (signal) =>
      terminatesByMessage && signal === 'SIGTERM' && child.connected ? send(terminateMessage) : kill(signal);
  }
  let isStopped = false;
  child.stdin?.on('error', () => {});
  return (signal) => {
    if (signal === 'SIGSTOP') {
      if (!isStopped) send(stopMessage);
      isStopped = true;
    } else if (signal === 'SIGCONT') {
      if (isStopped) child.stdin?.write('\n');
      isStopped = false;
    } else if (signal === 'SIGTERM' && child.connected) send(terminateMessage);
    else child.kill(signal);
  };
}

/** Deno's `child.kill` takes the first signal for the end of the process, and ignores all later ones. */
function sendById(child: ChildProcess): (signal: NodeJS.Signals) => void {
  return (signal) => {
    if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    try {
      process.kill(child.pid, signal);
    } catch (thrown) {
      if (systemCode(thrown) !== 'ESRCH') throw thrown;
    }
  };
}

/**
 * Handles the signals that {@link createSignalSender} sends as messages.
 *
 * @param onTerminate - called for SIGTERM, and on Windows when the parent has ended
 * @param onAllSystems - for a parent with `terminatesByMessage`; otherwise this has an effect only on Windows
 */
export function receiveSignals(onTerminate: () => void, onAllSystems = false): void {
  if (!(isWindows || onAllSystems) || process.send === undefined) return;
  if (isWindows) {
    if (!process.connected) onTerminate();
    process.once('disconnect', onTerminate);
  }
  process.on('message', (message) => {
    if (message === terminateMessage) onTerminate();
    if (message === stopMessage) readSync(0, new Uint8Array(1));
  });
}
