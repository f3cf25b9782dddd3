import { type ProgramOptions, runProgram } from '@streambus-testing/harness';

/** Runs a program, and returns its stdout. @throws Error with all its output, if it fails */
export async function outputOf(name: string, parameters: readonly string[], options?: ProgramOptions): Promise<string> {
  const { code, stdout, stderr } = await runProgram(name, parameters, options);
  if (code !== 0) throw new Error(`${name} exited with ${code}: ${stderr}${stdout}`);
  return stdout.toString();
}
