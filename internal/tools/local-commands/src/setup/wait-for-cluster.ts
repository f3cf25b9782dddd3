import {
  type CliContext,
  CliError,
  type ClientConnection,
  type ConnectionOptions,
  formatDuration,
  readConnection,
  readReadiness,
} from '@streambus/cli';
import { type Clock, delay } from '@streambus/runtime';
import { type ClusterBackupStatus, readStatus, whyNotSaved } from '../backup/describe-status.ts';
import { formatVerdict } from '../backup/verdict.ts';

export interface WaitOptions extends ConnectionOptions {
  /** In milliseconds. */
  readonly timeout: number;
  readonly brokers?: number;
  readonly requireBackup?: true;
}

/** The result of one check of a cluster. */
export type Verdict = { readonly ready: string } | { readonly missing: readonly string[] };

const pollIntervalMs = 1000;
const faultTolerantSize = 3;

/** `streambus cluster wait`. @throws CliError with what is missing at the timeout */
export async function waitForCluster(options: WaitOptions, context: CliContext): Promise<void> {
  const connection = await readConnection(options, context);
  await repeatUntilReady(() => checkCluster(connection, options, context.clock), options.timeout, context);
}

/** A check that runs at the timeout is completed, so that the error is never without a reason. */
export async function repeatUntilReady(
  check: () => Promise<Verdict>,
  timeoutMs: number,
  { clock, stdout, stderr }: Pick<CliContext, 'clock' | 'stdout' | 'stderr'>,
): Promise<void> {
  const endMs = clock.monotonicMs() + timeoutMs;
  for (let shown = ''; ; await delay(clock, pollIntervalMs)) {
    const verdict = await check();
    if ('ready' in verdict) return void stdout.write(`${verdict.ready}\n`);
    if (clock.monotonicMs() >= endMs)
      throw new CliError(
        'CLI_FAILED',
        formatVerdict(`the cluster is not ready after ${formatDuration(timeoutMs)}:`, verdict.missing).trimEnd(),
      );
    const progress = formatVerdict('waiting:', verdict.missing);
    if (progress !== shown) stderr.write(progress);
    shown = progress;
  }
}

async function checkCluster(connection: ClientConnection, options: WaitOptions, clock: Clock): Promise<Verdict> {
  try {
    const { brokers, missing, nonMembers } = await readReadiness(connection);
    if (missing.length > 0) return { missing };
    return classify(brokers, await readStatus(connection, clock), options, nonMembers);
  } catch (thrown) {
    if (!(thrown instanceof CliError)) throw thrown;
    return { missing: [thrown.message] };
  }
}

/** The verdict on a cluster whose known brokers all serve clients. */
export function classify(
  ids: readonly number[],
  backup: ClusterBackupStatus,
  { brokers, requireBackup }: Omit<WaitOptions, 'timeout'>,
  nonMembers: readonly string[] = [],
): Verdict {
  if (brokers !== undefined && ids.length < brokers)
    return { missing: [`only ${ids.length} of ${brokers} brokers have joined: ${ids.join(', ')}`] };
  const silent = ids.filter((id) => backup.brokers.every(({ broker }) => broker !== id));
  if (silent.length > 0) return { missing: silent.map((id) => `broker ${id} has not reported its backup`) };
  // A restored cluster has forgotten its other brokers. In a larger one, the addresses may be those of removed brokers.
  if (brokers === undefined && nonMembers.length > 0 && ids.length < faultTolerantSize) {
    const remedy = `add the others with "cluster install --join", or accept that with --brokers ${ids.length}`;
    return { missing: [`the cluster has only broker ${ids.join(', ')}; ${remedy}`, ...nonMembers] };
  }
  const warnings = nonMembers.map((line) => `\nnot counted: ${line}`).join('');
  const ready = `the cluster is ready, with ${ids.length === 1 ? 'broker' : 'brokers'} ${ids.join(', ')}`;
  if (!requireBackup && backup.brokers.every(({ location, problem }) => location === null && problem === null))
    return { ready: `${ready}; it has no backup${warnings}` };
  const why = whyNotSaved(backup);
  if (why === undefined) return { ready: `${ready}; its backup in ${backup.brokers[0]?.location} works${warnings}` };
  return {
    missing: [
      why,
      ...backup.brokers.flatMap(({ broker, problem }) => (problem === null ? [] : `broker ${broker}: ${problem}`)),
    ],
  };
}
