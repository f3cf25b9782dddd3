import { fileURLToPath } from 'node:url';
import { runProgram } from '@streambus-testing/processes';
import type { Operation } from './history.ts';

const directory = fileURLToPath(new URL('./porcupine', import.meta.url));

/** @returns `Ok` if the operations are strictly serializable, `Illegal` if not, and `Unknown` after a timeout */
export async function checkWithPorcupine(operations: readonly Operation[]): Promise<string> {
  const options = { input: JSON.stringify(operations), timeoutMs: 600_000 };
  const { code, stdout, stderr } = await runProgram('go', ['-C', directory, 'run', '.'], options);
  if (code !== 0) throw new Error(`Porcupine has exited with ${code}: ${stderr}`);
  return stdout.toString().trim();
}
