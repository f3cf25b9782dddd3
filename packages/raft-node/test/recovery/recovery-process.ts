import { fileURLToPath } from 'node:url';
import { startLineProcess } from '@streambus-testing/processes';
import type { RecoveryFigures, RecoveryTask } from './recovery-program.ts';

const program = fileURLToPath(new URL('./recovery-program.ts', import.meta.url));

/** Runs a process that writes, and kills it (SIGKILL) when everything is acknowledged. */
export function writeAndKill(task: RecoveryTask): Promise<RecoveryFigures> {
  return run(task, true);
}

/** Runs a new process on the existing directory, until it exits normally. */
export function startAgain(task: RecoveryTask): Promise<RecoveryFigures> {
  return run(task, false);
}

async function run(task: RecoveryTask, kills: boolean): Promise<RecoveryFigures> {
  const parameters = ['--conditions=@streambus/source', program, JSON.stringify(task)];
  await using child = startLineProcess(process.execPath, parameters);
  await child.until('its figures', ({ length }) => length > 0, 600_000);
  const code = await (kills ? child.kill('SIGKILL') : child.ended);
  if (code !== (kills ? null : 0)) throw new Error(`the process exited with ${code}: ${child.stderr}`);
  return JSON.parse(child.lines[0] ?? '') as RecoveryFigures;
}
