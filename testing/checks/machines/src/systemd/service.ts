/** What an operator does with the service in a guest. */
import type { Guest } from '../guest/guest.ts';
import { retryIfSlow } from './slow-machine.ts';

/** Runs a command of the manual in the guest; resolves with its stdout. */
export function enter(guest: Guest, command: string): Promise<string> {
  return retryIfSlow(() => guest.run(command));
}

/** Properties of the service, as `systemctl show` names them. */
export async function propertiesOf(guest: Guest, ...names: readonly string[]): Promise<Record<string, string>> {
  const output = await guest.run(`systemctl show streambus --property ${names.join(',')}`);
  return Object.fromEntries(Array.from(output.matchAll(/^(\w+)=(.*)$/gm), ([, name, value]) => [name, value]));
}

/** Waits until the broker serves clients. @throws Error if its process ends before */
export async function untilReady(guest: Guest): Promise<void> {
  await guest.run(`
    systemctl is-system-running --wait || true
    until curl --fail --silent --cacert /etc/streambus/authority.pem https://10.0.0.1:9644/health/ready; do
      systemctl is-active streambus
      sleep 2
    done`);
}

/**
 * Stops the service; resolves with the log of the run that has ended.
 *
 * @throws Error unless it has exited with 0, and systemd had nothing left to kill
 */
export async function stopCleanly(guest: Guest): Promise<string> {
  const { InvocationID: id } = await propertiesOf(guest, 'InvocationID');
  const log = await guest.run(`
    systemctl stop streambus
    journalctl --sync
    journalctl --output cat _SYSTEMD_INVOCATION_ID=${id} + INVOCATION_ID=${id}`);
  const isClean = log.includes('streambus.service: Deactivated successfully') && log.includes('shutdown complete');
  // For systemd, an end by SIGTERM is a success too.
  const { ExecMainStatus: status } = await propertiesOf(guest, 'ExecMainStatus');
  if (!isClean || status !== '0' || log.includes('Killing process'))
    throw new Error(`the service has not stopped cleanly (status ${status}):\n${log.slice(-4000)}`);
  return log;
}

export async function start(guest: Guest): Promise<void> {
  await guest.run('systemctl start streambus');
  await untilReady(guest);
}
