import { spawn } from 'node:child_process';

/**
 * Watches whether any process still reads the pipe at stdout. Node finds out only when it writes, so `consume orders | head -1` would wait for
 * one more record. GNU tail polls for it, and ends by SIGPIPE; where there is another tail, nothing is watched.
 *
 * @param pid - of this process; the watch ends with it
 * @returns what ends the watch
 */
export function watchReader(pid: number, onGone: () => void): () => void {
  const tail = spawn('tail', ['-f', `--pid=${pid}`, '/dev/null'], { stdio: ['ignore', 1, 'ignore'] });
  tail.once('error', () => {});
  tail.once('exit', (_code, signal) => {
    if (signal === 'SIGPIPE') onGone();
  });
  tail.unref();
  return () => tail.kill();
}
