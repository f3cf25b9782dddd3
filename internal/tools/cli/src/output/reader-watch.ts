import { spawn } from 'node:child_process';
import { isWindows } from '@streambus/runtime';

/**
 * Watches whether any process still reads the pipe at stdout. Node finds out only when it writes, so
 * `consume orders | head -1` would wait for one more record. Node has no `poll`, and a native add-on would be needed for
 * each platform. GNU tail polls its output and ends with SIGPIPE. Any other tail exits at once, and nothing is watched.
 *
 * @param pid - the id of this process; the watch ends with it
 * @returns a function that ends the watch
 */
export function watchReader(pid: number, onGone: () => void): () => void {
  if (isWindows) return () => {};
  // Node makes a child's descriptors 0 to 2 blocking. That would also hold for our stdout, and a full pipe would
  // then block the event loop and the handlers of signals.
  const tail = spawn('sh', ['-c', `exec tail -f --pid=${pid} /dev/null >&3`], {
    stdio: ['ignore', 'ignore', 'ignore', 1],
  });
  tail.once('error', () => {});
  tail.once('exit', (_code, signal) => {
    if (signal === 'SIGPIPE') onGone();
  });
  tail.unref();
  return () => tail.kill();
}
