/** Follows docs/guides/one-machine.md from a guest to three machines, and then gives the guest two processes. */
import { describe, expect, it } from 'vitest';
import { installPackages, packOwn } from '../src/guest/packages.ts';
import { Orders } from '../src/systemd/orders.ts';
import { commandsOf } from '../src/systemd/page.ts';
import { enter, stopCleanly } from '../src/systemd/service.ts';
import { hasSiteTools, siteNeeds, startSite } from '../src/systemd/site.ts';
import { adaptService, slowMachineOptions } from '../src/systemd/slow-machine.ts';
import { timeout, useSite } from '../src/systemd/use-site.ts';

const page = 'guides/one-machine.md';

describe.skipIf(!hasSiteTools)(`a guest beside two brokers (needs ${siteNeeds})`, { timeout }, () => {
  const site = useSite(async () => startSite({ prefix: await installPackages(await packOwn(['streambus'])) }));
  let orders: Orders;

  it('grows from one machine to three, and loses no record', async () => {
    const { guest, fetchClusterFiles, admin, startBucket, startHostBroker } = site();
    const [, init = '', clusterInstall = '', select, wait = ''] = commandsOf(page, 'Set up the broker');
    // The host does not mount the share of a guest that can be cut off, so the backup is in a bucket.
    const backup = `'${await startBucket()}' --backup-credentials aws-credentials`;
    await guest.writeFile('/root/aws-credentials', 'aws_access_key_id=key\naws_secret_access_key=secret\n');
    await adaptService(guest);
    await guest.run(`${init.replace('file:/mnt/backup', backup)} ${slowMachineOptions()}`);
    await enter(guest, clusterInstall);
    await fetchClusterFiles();
    await admin(wait);
    await admin('streambus topics create orders --partitions 3');
    orders = new Orders(site());
    await orders.writeAndVerify();

    for (const command of commandsOf(page, 'Grow to three machines')) {
      if (command.endsWith('cluster install broker-2')) {
        await fetchClusterFiles();
        await startHostBroker(2);
        await startHostBroker(3);
      } else if (/sudo|cluster grow/.test(command)) await enter(guest, `${select}\n${command}`);
      else await admin(command);
      await orders.writeAndVerify();
    }

    expect(await admin(wait)).toMatch(/ready, with brokers 1, 2, 3; its backup in \S+ works/);
    await stopCleanly(guest);
    await orders.writeAndVerify();
  });

  it('hands over the partitions of each process when systemd stops the service', async () => {
    const { guest, admin } = site();
    const file = '/etc/streambus/broker.json';
    await guest.writeFile(file, JSON.stringify({ ...JSON.parse(`${await guest.readFile(file)}`), processes: 2 }));
    await guest.run(`
      systemctl start streambus
      until journalctl --unit streambus --lines 1 --grep 'streambus ready .* processes=2'; do
        systemctl is-active streambus
        sleep 5
      done`);
    // Three processes on the guest's CPU have no time left for commands. Each broker gets leaders of a new topic.
    await admin('streambus topics create spread --partitions 8 --bootstrap 10.0.0.2:9092');

    const log = await stopCleanly(guest);
    expect(log.match(/"movedLeaders":[1-9]\d*,"leaderless":0,"msg":"handed the partitions/g), log).toHaveLength(2);
    expect(log.match(/shutdown complete/g)).toHaveLength(2);
    await orders.writeAndVerify();
  });
});
