/** Follows docs/guides/one-machine.md in a guest, and then lets its machine and its backup share fail. */
import { describe, expect, it } from 'vitest';
import { installPackages, packOwn } from '../src/guest/packages.ts';
import { Orders } from '../src/systemd/orders.ts';
import { commandsOf } from '../src/systemd/page.ts';
import { enter, propertiesOf, start, stopCleanly, untilReady } from '../src/systemd/service.ts';
import {
  mountShare,
  repairShare,
  shareDisk,
  stopShareServer,
  untilBrokerWaitsForShare,
  withdrawShare,
} from '../src/systemd/share.ts';
import { hasSiteTools, siteNeeds, startSite } from '../src/systemd/site.ts';
import { adaptService, slowMachineOptions } from '../src/systemd/slow-machine.ts';
import { timeout, useSite } from '../src/systemd/use-site.ts';

const polling = { timeout: 600_000, interval: 3000 };

describe.skipIf(!hasSiteTools)(`one machine with real systemd (needs ${siteNeeds})`, { timeout }, () => {
  const site = useSite(async () =>
    startSite({ prefix: await installPackages(await packOwn(['streambus'])), disks: [shareDisk] }),
  );
  let orders: Orders;

  async function untilBackedUp(): Promise<void> {
    const nowMs = Number(await site().guest.run('date +%s%3N'));
    const savedUntilMs = async (): Promise<number> =>
      Date.parse(/complete until (\S+)/.exec(await site().admin('streambus backup status'))?.[1] ?? '');
    await expect.poll(savedUntilMs, polling).toBeGreaterThan(nowMs);
  }

  it('is set up by the commands of the page', async () => {
    const { guest, fetchClusterFiles } = site();
    const [installCommand, init, clusterInstall = '', select, ...use] = commandsOf(
      'guides/one-machine.md',
      'Set up the broker',
    );
    // The guest's /usr/local is the result of this command.
    expect(installCommand).toContain('install.mjs --global');
    await mountShare(guest);
    // Within the unit's own TimeoutStopSec. A stop also waits most of it for a share that hangs.
    await guest.run(`${init} ${slowMachineOptions(25_000)}`);
    await enter(guest, clusterInstall);
    let output = '';
    for (const command of use) output += await enter(guest, `${select}\n${command}`);
    expect(output).toContain('its backup in file:/mnt/backup works');
    expect(output).toMatch(/^hello$/m);

    const { MainPID: pid } = await propertiesOf(guest, 'MainPID');
    expect(await guest.run(`stat -c %U /proc/${pid}; grep Seccomp: /proc/${pid}/status`)).toBe(
      'streambus\nSeccomp:\t2\n',
    );
    await fetchClusterFiles();
    orders = new Orders(site(), ['hello']);
    await orders.writeAndVerify();
  });

  it('stops cleanly, and starts again', async () => {
    const { guest } = site();
    await stopCleanly(guest);
    await adaptService(guest);
    await start(guest);
    await orders.writeAndVerify();
  });

  it('stops cleanly at a reboot, and returns with its backup', async () => {
    const { guest } = site();
    const { InvocationID: id } = await propertiesOf(guest, 'InvocationID');
    await guest.reboot();
    await untilReady(guest);
    expect(await guest.run(`journalctl --output cat _SYSTEMD_INVOCATION_ID=${id}`)).toContain('shutdown complete');
    await orders.writeAndVerify();
    await untilBackedUp();
  });

  it('starts, serves, stops and installs while the share hangs', async () => {
    const { guest } = site();
    await stopShareServer(guest);
    await orders.writeAndVerify();
    await untilBrokerWaitsForShare(guest);
    await stopCleanly(guest);

    const refused = await guest.tryRun('streambus cluster install /etc/streambus');
    expect(refused.stderr).toMatch(/no response.*--no-backup-check/);
    expect(refused.code).toBeGreaterThan(0);
    await enter(guest, 'streambus cluster install /etc/streambus --no-backup-check');
    await untilReady(guest);
    await orders.writeAndVerify();
    await repairShare(guest);
    await untilBackedUp();
  });

  it('starts and serves while the share is dead, and reports that the backup fails', async () => {
    const { guest, admin } = site();
    await withdrawShare(guest);
    await stopCleanly(guest);
    await start(guest);
    await orders.writeAndVerify();
    await expect
      .poll(() => admin('streambus backup status').catch(String), polling)
      .toMatch(/ended with 1.*\/mnt\/backup/s);
  });

  it('boots without the share, and continues the backup when it is mounted', async () => {
    const { guest } = site();
    await guest.reboot();
    await untilReady(guest);
    await orders.writeAndVerify();
    expect(await guest.run('systemctl is-failed mnt-backup.mount; ls -A /mnt/backup')).toBe('failed\n');
    await repairShare(guest);
    await untilBackedUp();
  });

  it('restarts on a full root file system, and takes records again when there is space', async () => {
    const { guest, admin } = site();
    await guest.run(`
      fallocate --length $(($(df --output=avail -B1 / | tail -1) - 8000000)) /filler
      ! cat /dev/zero >> /filler`);
    const status = (): Promise<string> => admin('streambus cluster status').catch(String);
    await expect.poll(status, polling).toMatch(/the disk of broker 1 \S+ is full/);
    // The journal of systemd has no space either, so it cannot show a clean stop.
    await guest.run('systemctl stop streambus');
    expect(await propertiesOf(guest, 'Result', 'ExecMainStatus')).toEqual({ Result: 'success', ExecMainStatus: '0' });
    await guest.run('! cat /dev/zero >> /filler');
    await start(guest);
    await orders.verify();
    await expect.poll(status, polling).toMatch(/the disk of broker 1 \S+ is full/);

    await guest.run('rm /filler');
    await expect.poll(status, polling).not.toContain('is full');
    await orders.writeAndVerify();
    await untilBackedUp();
  });
});
