import { randomBytes } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { freePort, makeTemporaryDirectory, skipMissing } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { guestNeeds, hasGuestTools, startGuest } from '../src/guest/guest.ts';

describe.skipIf(!hasGuestTools)(`a guest (needs ${guestNeeds})`, () => {
  it('exchanges files, serves a port, and loses what it has not synced', { timeout: 1_800_000 }, async (context) => {
    const port = await freePort();
    await using directory = await makeTemporaryDirectory();
    await using guest = await startGuest({
      ports: [port],
      disks: [
        { fileSystem: 'ext4', sizeMiB: 64, mountPoint: '/mnt/ext4' },
        { fileSystem: 'xfs', sizeMiB: 300, mountPoint: '/mnt/xfs' },
      ],
    }).catch((thrown) => skipMissing(context, thrown));
    expect(await guest.run('systemctl is-system-running --wait')).toBe('running\n');
    expect(await guest.tryRun('echo a; echo b >&2; exit 3')).toEqual({ code: 3, stdout: 'a\n', stderr: 'b\n' });

    const bytes = randomBytes(1_000_000);
    await writeFile(join(directory.path, 'sent'), bytes);
    await guest.copyIn(join(directory.path, 'sent'), '/root');
    await guest.run('mv sent returned');
    await guest.copyOut('/root/returned', directory.path);
    expect(await readFile(join(directory.path, 'returned'))).toEqual(bytes);

    await guest.run(`systemd-run node -e "net.createServer((socket) => socket.end('hello')).listen(${port})"`);
    await expect.poll(() => text(connect(port, '127.0.0.1'))).toBe('hello');

    // Otherwise, the kernel would write the files back if the host delayed the cut.
    await guest.run('sysctl vm.dirty_writeback_centisecs=0');
    await guest.run('for disk in /mnt/{ext4,xfs}; do echo kept > $disk/a; sync -f $disk; echo lost > $disk/b; done');
    await guest.cutPower();
    await expect(guest.run('true')).rejects.toThrow('the guest is off');
    await guest.boot();
    expect(await guest.run('for disk in /mnt/{ext4,xfs}; do findmnt -no FSTYPE $disk; cat $disk/?; done')).toBe(
      'ext4\nkept\nxfs\nkept\n',
    );
  });

  // ext4 makes a direct, synced overwrite durable with Force Unit Access, and sends no flush. XFS writes its log so.
  it('keeps a write that no flush has followed', { timeout: 1_800_000 }, async (context) => {
    await using prefix = await makeTemporaryDirectory();
    await writeFile(join(prefix.path, 'block'), Buffer.alloc(4096, 'old'));
    await using guest = await startGuest({ prefix: prefix.path, systemd: false }).catch((thrown) =>
      skipMissing(context, thrown),
    );
    await guest.run('echo new | dd of=/usr/local/block bs=4096 conv=sync,notrunc oflag=direct,dsync');
    await guest.cutPower();
    await guest.boot();
    expect(await guest.run('head -c 3 /usr/local/block')).toBe('new');
  });

  it('shows its console if it fails to boot', { timeout: 1_800_000 }, async (context) => {
    const disks = [{ fileSystem: 'ext4', sizeMiB: 64, mountPoint: '/mnt/ext4', mountOptions: 'unknown' }] as const;
    const started = startGuest({ disks, systemd: false }).catch((thrown) => skipMissing(context, thrown));
    await expect(started).rejects.toThrow(/the guest is off.*mount: \/mnt\/ext4/s);
  });
});
