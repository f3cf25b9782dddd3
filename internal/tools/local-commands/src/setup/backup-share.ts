/** The backup directory may be on a share that is dead or hangs, during an installation or at any later start. */
import { posix } from 'node:path';
import { CliError } from '@streambus/cli';
import { type Clock, rethrowProgrammingError, toError, withDeadline } from '@streambus/runtime';
import type { InstallContext } from './installation.ts';

const responseTimeoutMs = 10_000;

/** Runs calls to a share. @returns the error of a share that fails or does not respond @throws CliError of the calls */
export async function tryShare<Result>(calls: Promise<Result>, clock: Clock): Promise<Result | Error> {
  const outcome = calls.then(
    (result) => ({ result }),
    (thrown: unknown) => {
      rethrowProgrammingError(thrown);
      if (thrown instanceof CliError) throw thrown;
      return { result: toError(thrown) };
    },
  );
  const settled = await withDeadline(outcome, { clock, timeoutMs: responseTimeoutMs });
  return settled === undefined ? new Error(`no response within ${responseTimeoutMs / 1000} s`) : settled.result;
}

/**
 * systemd does not start a service if a path of its sandbox fails or hangs. So the unit opens the nearest directory above
 * the backup that is on the root file system.
 *
 * @param realPath - undefined if the directory is missing, or its share does not respond
 * @returns `/` if there is no other such directory, or none is known
 */
export async function directoryAboveShare(
  path: string,
  realPath: string | undefined,
  { machine }: InstallContext,
): Promise<string> {
  const target = realPath ?? posix.resolve(path);
  const [outermost] = (await machine.mountPoints())
    .filter((point) => `${target}/`.startsWith(`${point}/`))
    .sort((one, other) => one.length - other.length);
  return posix.dirname(outermost ?? realPath ?? '/');
}
