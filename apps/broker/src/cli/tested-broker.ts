import { CliError, exitCodes } from '@streambus/cli';
import { serve } from '@streambus/local-commands/serve';
import { assert, toError } from '@streambus/runtime';
import { memoryLimitBytes, nodeClock } from '@streambus/runtime/node';
import { assignmentsLayer, environmentLayer, resolveConfig } from '@streambus/settings';
import { LocalAgent } from '@streambus/test-kit/agent';
import { connectProcess, type ProcessChannel } from '@streambus/test-kit/process-calls';
import { commandScript, deployDirectory } from '../loading/package-paths.ts';
import { processContext, runProcess } from './process-context.ts';

/**
 * Runs one broker process of `startCluster`; the arguments are settings. It works like `streambus start`, but is a
 * separate program so that tests can inject faults.
 */
async function run(): Promise<number> {
  assert(process.send !== undefined, 'a test has started this process');
  const begun = Promise.withResolvers<void>();
  const call = connectProcess(process as ProcessChannel, {
    begin: begun.resolve,
    addFault: (rule: Parameters<LocalAgent['addFault']>[0]) => agent.addFault(rule),
    endFault: (id: number) => agent.endFault(id),
    clearFaults: (ids?: readonly number[]) => agent.clearFaults(ids),
    pause: () => agent.pause(),
    resume: () => agent.resume(),
    disconnect: () => agent.disconnect(),
    applyRetention: (afterMs: number) => agent.applyRetention(afterMs),
    advanceTime: (durationMs: number) => agent.advanceTime(durationMs),
    catchUp: (timeMs: number) => agent.catchUp(timeMs),
    exchange: (request: Uint8Array) => agent.exchange(request),
  });
  const agent = new LocalAgent({ clock: nodeClock, take: async (id) => (await call('take', id)) === true });
  processContext.stopSignal().addEventListener('abort', () => agent.release());
  const { config } = resolveConfig(
    [environmentLayer(processContext.environment), assignmentsLayer(process.argv.slice(2))],
    memoryLimitBytes(),
  );
  // Wait until the test has sent the faults that are currently injected.
  await begun.promise;
  const { clock, observer } = agent;
  await serve(config, {
    ...processContext,
    script: commandScript,
    deployDirectory,
    runBroker: async (given, options) =>
      (await import('../broker/start.ts')).runBroker(given, { ...options, clock, observer }),
  });
  return exitCodes.done;
}

runProcess(() =>
  run().catch((thrown) => {
    const error = toError(thrown);
    process.stderr.write(`streambus: ${error instanceof CliError ? error.message : (error.stack ?? error.message)}\n`);
    return exitCodes.failed;
  }),
);
