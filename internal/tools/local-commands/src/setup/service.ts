/** Finds the command of the systemd service, and starts it. */
import { CliError } from '@streambus/cli';
import { delay, fallbackTo } from '@streambus/runtime';
import { type BrokerConfig, clientListenersOf, isWildcard } from '@streambus/settings';
import { type InstallContext, type InstallOptions, mustRun, type Step } from './installation.ts';
import { refusal, serviceName, whyUnusable } from './layout.ts';
import type { Account, Machine } from './machine.ts';

const systemNodes = ['/usr/local/bin/node', '/usr/bin/node'];
/** Stands in for the broker's user before that exists. */
const nobody: Account = { uid: 65_534, gid: 65_534 };
const startTimeoutMs = 60_000;
const pollIntervalMs = 250;

/**
 * Finds a Node with which the service can run this package, by trying it as an unprivileged user.
 *
 * @returns the words that stand for `streambus`
 * @throws CliError
 */
export async function findCommand(
  account: Account | undefined,
  { service }: InstallOptions,
  { machine, script }: InstallContext,
): Promise<readonly string[]> {
  const whyHidden = (path: string): string | undefined => (service ? whyUnusable(path) : undefined);
  const remedy = 'install Node and the streambus package for all users, such as in /usr/local, and run that command';
  if (whyHidden(script)) throw refusal(`${script} ${whyHidden(script)}; ${remedy}`);
  const realPaths = new Map<string, string | undefined>();
  for (const path of [...systemNodes, machine.nodePath]) realPaths.set(path, (await machine.inspect(path))?.realPath);
  // A link to the running Node comes first, because it stays valid when Node is upgraded into another directory.
  const links = systemNodes.filter((path) => realPaths.get(path) === machine.nodePath);
  const problems: string[] = [];
  for (const node of new Set([...links, machine.nodePath, ...systemNodes])) {
    const realPath = realPaths.get(node);
    if (realPath === undefined) continue;
    if (whyHidden(realPath)) {
      problems.push(`${realPath} ${whyHidden(realPath)}`);
      continue;
    }
    const { isOk, output } = await machine.run([node, script, '--version'], machine.isRoot ? (account ?? nobody) : {});
    if (isOk) return [node, script];
    problems.push(`${node} fails for an unprivileged user: ${/^\w*Error.*/m.exec(output)?.[0] ?? output}`);
  }
  throw refusal([`the service has no Node that runs ${script}:`, ...new Set(problems), remedy].join('\n'));
}

export async function isServiceActive(machine: Machine): Promise<boolean> {
  return (await machine.run(['systemctl', 'is-active', serviceName])).isOk;
}

/** @throws CliError */
export async function requireActive(machine: Machine): Promise<void> {
  if (!(await isServiceActive(machine))) throw fail('the broker has exited');
}

function fail(problem: string): CliError {
  return new CliError('CLI_FAILED', `${problem}; see "journalctl --unit ${serviceName}"`);
}

/** A running broker is never restarted: on several machines at once, that would stop the cluster. */
export function planStart(
  config: BrokerConfig,
  { isActive, isUnitKept }: { readonly isActive: boolean; readonly isUnitKept: boolean },
  { start }: InstallOptions,
  context: InstallContext,
): readonly Step[] {
  const systemctl = async (...args: readonly string[]): Promise<void> =>
    void (await mustRun(context.machine, ['systemctl', ...args]));
  const reload = {
    description: 'reload the units of systemd, if they have changed',
    async apply() {
      if (!isUnitKept || !(await isLoaded(context.machine, start))) await systemctl('daemon-reload');
    },
  };
  if (!start) return [reload];
  const enable = {
    description: 'enable the service at boot',
    apply: () => systemctl('enable', '--no-reload', serviceName),
  };
  if (isActive) return [enable, reload, { description: 'keep the service running' }];
  const apply = (): Promise<void> => systemctl('start', serviceName).then(() => untilListening(config, context));
  return [enable, reload, { description: 'start the service', apply }];
}

/** Whether systemd knows the unit as it is on disk. A reload takes 90 s while a share of /etc/fstab hangs. */
async function isLoaded(machine: Machine, isEnabled: boolean): Promise<boolean> {
  const { output } = await machine.run(['systemctl', 'show', '--property=NeedDaemonReload,UnitFileState', serviceName]);
  return /^NeedDaemonReload=no$/m.test(output) && (!isEnabled || /^UnitFileState=enabled$/m.test(output));
}

/** For systemd, the service has started as soon as Node is executed. It cannot be ready before the other machines are. */
async function untilListening(config: BrokerConfig, { machine, clock }: InstallContext): Promise<void> {
  const { host, port } = config.adminListen ?? clientListenersOf(config)[0].listen;
  const address = { host: isWildcard(host) ? '127.0.0.1' : host, port };
  for (
    const endMs = clock.monotonicMs() + startTimeoutMs;
    clock.monotonicMs() < endMs;
    await delay(clock, pollIntervalMs)
  ) {
    const connection = await machine.network.connect(address, { timeoutMs: 1000 }).catch(fallbackTo(undefined));
    connection?.destroy();
    await requireActive(machine);
    if (connection !== undefined) return;
  }
  throw fail(`the broker does not listen on port ${port} after ${startTimeoutMs / 1000} s`);
}
