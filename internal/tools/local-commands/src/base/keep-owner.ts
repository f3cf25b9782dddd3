import { type CliContext, warn } from '@streambus/cli';
import { rethrowProgrammingError, toError } from '@streambus/runtime';

/** Ends every command that writes into a stopped broker's data directory, also after a failure, which may leave files. */
export async function keepOwner(dataDir: string, context: CliContext): Promise<void> {
  try {
    await context.handOverFiles?.(dataDir);
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    const remedy = `run "chown -R USER: ${dataDir}" before another user starts the broker`;
    warn(context, `files in ${dataDir} may belong to root (${toError(thrown).message}); ${remedy}`, 'SB_FILES_OF_ROOT');
  }
}
