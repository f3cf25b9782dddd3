/** Follows docs/guides/upgrade.md on a guest that 0.4.0 has installed, beside two brokers that stay on 0.4.0. */
import { join } from 'node:path';
import { buildRelease, makeTemporaryDirectory, type Release, runOrThrow } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { installPackages, packOwn, packRelease } from '../src/guest/packages.ts';
import { Orders } from '../src/systemd/orders.ts';
import { commandsOf } from '../src/systemd/page.ts';
import { enter, propertiesOf, stopCleanly, untilReady } from '../src/systemd/service.ts';
import { mountShare, repairShare, shareDisk, withdrawShare } from '../src/systemd/share.ts';
import { hasSiteTools, siteNeeds, startSite } from '../src/systemd/site.ts';
import { adaptService, slowMachineOptions } from '../src/systemd/slow-machine.ts';
import { timeout, useSite } from '../src/systemd/use-site.ts';

/** 0.4.0, the last release whose unit names the backup's share. */
const release: Release = '9bc1b9cc5';
const polling = { timeout: 600_000, interval: 3000 };
/** The result of `npm install --global`, with the new package that the host has installed. */
const replacePackage =
  'cd /usr/local; rm -r lib/node_modules/streambus; mv new/lib/node_modules/streambus lib/node_modules';

describe.skipIf(!hasSiteTools)(`an upgrade from 0.4.0 with real systemd (needs ${siteNeeds})`, { timeout }, () => {
  const site = useSite(async () => {
    await using prefix = await makeTemporaryDirectory();
    await runOrThrow('cp', '-aT', await installPackages(await packRelease(release)), prefix.path);
    await runOrThrow('cp', '-aT', await installPackages(await packOwn(['streambus'])), join(prefix.path, 'new'));
    return await startSite({ prefix: prefix.path, disks: [shareDisk] });
  });
  let orders: Orders;

  it('begins with the unit of 0.4.0, which does not start while the share is dead', async () => {
    const { guest, directory, admin, startHostBroker } = site();
    const binary = await buildRelease(release);
    const init = `cluster init 10.0.0.1 10.0.0.2 10.0.0.3 --backup file:/mnt/backup --no-check ${slowMachineOptions()}`;
    await admin(`"${process.execPath}" "${binary}" ${init}`);
    await guest.copyIn(join(directory, 'streambus-certs/broker-1'), '/root');
    // Only the guest mounts the share.
    const withoutBackup = { 'backup.location': undefined, 'remote.log.storage.system.enable': undefined };
    await startHostBroker(2, binary, withoutBackup);
    await startHostBroker(3, binary, withoutBackup);
    await mountShare(guest);
    await adaptService(guest);
    await enter(guest, 'streambus cluster install broker-1');
    await untilReady(guest);
    await expect.poll(() => admin('streambus topics list'), polling).toBeDefined();
    await admin('streambus topics create orders --partitions 3');
    orders = new Orders(site());
    await orders.writeAndVerify();

    const [canStop = ''] = commandsOf('guides/upgrade.md', 'Upgrade the brokers');
    await expect.poll(() => admin(canStop), polling).toBeDefined();
    await withdrawShare(guest);
    await stopCleanly(guest);
    expect(await guest.tryRun('systemctl start streambus')).toMatchObject({ code: 1 });
    expect(await guest.run('journalctl --sync; journalctl --unit streambus')).toContain('status=226/NAMESPACE');
    await orders.writeAndVerify();
  });

  it('replaces the unit, keeps its drop-in, and starts the broker while the share is still dead', async () => {
    const { guest } = site();
    const [, pack, ...commands] = commandsOf('guides/upgrade.md', 'Upgrade the brokers');
    expect(pack).toContain('install.mjs --pack');
    for (const command of commands) {
      await enter(guest, command.includes('npm install --global') ? replacePackage : command);
    }
    expect(await propertiesOf(guest, 'ActiveState', 'KillMode', 'MemoryMax', 'CacheDirectory')).toEqual({
      ActiveState: 'active',
      KillMode: 'mixed',
      MemoryMax: 'infinity',
      CacheDirectory: 'streambus',
    });
    // Without PrivateDevices, the service sees the disks, but even root cannot open them there.
    const inService = 'echo $$ > /sys/fs/cgroup/system.slice/streambus.service/cgroup.procs; head -c 1 /dev/nvme0n1';
    expect((await guest.tryRun(inService)).stderr).toMatch(/nvme0n1.*Operation not permitted/);
    expect(await guest.tryRun('stat /mnt/backup')).toMatchObject({ code: 1 });
    await orders.writeAndVerify();

    // The unit was written without a look at the share. Its sandbox must still let the broker write there.
    await repairShare(guest);
    const { MainPID: pid } = await propertiesOf(guest, 'MainPID');
    await guest.run(`nsenter --mount --target ${pid} setpriv --reuid streambus touch /mnt/backup/written`);
    expect(await stopCleanly(guest)).toContain('handed the partitions led by this broker');
  });
});
