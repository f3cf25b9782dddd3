import { spawn } from 'node:child_process';
import { type Clock, isWindows } from '@streambus/runtime';

const timeoutMs = 3000;

/**
 * Runs a script in the system's shell, and resolves with what it has printed within 3 seconds: a network file system that hangs does not respond.
 * Windows has no such shell, so the output is empty there.
 *
 * @param name - how the script appears in a list of processes
 */
export async function runShell(
  name: string,
  script: string,
  parameters: readonly string[],
  clock: Clock,
): Promise<string> {
  if (isWindows) return '';
  const shell = spawn('/bin/sh', ['-c', script, name, ...parameters], { stdio: ['ignore', 'pipe', 'ignore'] });
  const timer = clock.setTimer(timeoutMs, () => {
    shell.kill('SIGKILL');
    // The program that hangs is the shell's child, and keeps the pipe open.
    shell.stdout.destroy();
  });
  let output = '';
  shell.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
  });
  await new Promise<void>((resolve) => {
    shell.once('close', () => resolve()).once('error', () => resolve());
  });
  timer.cancel();
  return output;
}
