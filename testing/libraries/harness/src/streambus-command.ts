import { type ProgramOptions, runProgram } from '@streambus-testing/processes';
import { ownBinary } from './spawn-broker.ts';

/** Runs the built `streambus` command, and returns its stdout. @throws Error with its output if it fails */
export async function runStreambus(args: readonly string[], options: ProgramOptions = {}): Promise<string> {
  const { code, stdout, stderr } = await runProgram(process.execPath, [ownBinary, ...args], options);
  if (code !== 0) throw new Error(`streambus ${args.join(' ')} exited with ${code}: ${stdout}${stderr}`);
  return stdout.toString();
}

/** Runs the built `streambus` command against a cluster, and returns its stdout and stderr, whatever its exit code. */
export async function streambusOutput(bootstrap: string, ...args: readonly string[]): Promise<string> {
  const { stdout, stderr } = await runProgram(process.execPath, [ownBinary, ...args, '--bootstrap', bootstrap]);
  return `${stdout}${stderr}`;
}
