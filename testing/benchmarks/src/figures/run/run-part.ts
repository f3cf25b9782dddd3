import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { type PartName, parts } from './parts.ts';

const program = fileURLToPath(new URL('./part-program.ts', import.meta.url));
const cleanUpTimeoutMs = 30_000;

/**
 * Runs a part in a process group of its own, so that neither its heap nor a server that it leaves behind affects the
 * next one. Resolves with whether it has completed.
 */
export async function runPart(name: PartName, file: string, signal: AbortSignal): Promise<boolean> {
  const child = spawn(process.execPath, ['--conditions=@streambus/source', program, name, file], {
    detached: true,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  using timers = new DisposableStack();
  const stop = (): void => {
    child.kill('SIGTERM');
    timers.use(setTimeout(() => child.kill('SIGKILL'), cleanUpTimeoutMs));
  };
  timers.use(setTimeout(stop, parts[name].limitMinutes * 60_000));
  signal.addEventListener('abort', stop);
  const [code] = await once(child, 'exit');
  signal.removeEventListener('abort', stop);
  try {
    if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
  } catch {
    // The part has ended all its processes.
  }
  return code === 0;
}
