/** An NFS share at /mnt/backup of a guest, which the guest's own kernel serves. */
import type { Guest } from '../guest/guest.ts';
import type { GuestDisk } from '../guest/images.ts';

/** The guest needs this disk. */
export const shareDisk: GuestDisk = { fileSystem: 'ext4', sizeMiB: 256, mountPoint: '/srv/share' };

const exported = `127.0.0.1:${shareDisk.mountPoint}`;
const exportShare = `exportfs -o rw,no_root_squash,fsid=0,no_subtree_check ${exported}`;
/** After a restart, the server opens no files during its grace time, which is 90 s by default. */
const startServer = 'rpc.nfsd --no-nfs-version 3 --grace-time 10 --lease-time 10 2';

/** The exports are in /var/lib/nfs, so a withdrawn one stays withdrawn after a reboot. */
const server = `[Unit]
Requires=proc-fs-nfsd.mount
After=proc-fs-nfsd.mount
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=rpc.mountd --no-nfs-version 3
ExecStart=${startServer}
`;

/** Mounts the share by /etc/fstab. Like any NFS mount with default options, it waits forever for its server. */
export async function mountShare(guest: Guest): Promise<void> {
  await guest.writeFile('/etc/systemd/system/share.service', server);
  await guest.writeFile('/etc/fstab', '127.0.0.1:/ /mnt/backup nfs4 actimeo=1,x-systemd.requires=share.service\n');
  await guest.run(`systemctl daemon-reload; systemctl start share; ${exportShare}; systemctl start mnt-backup.mount`);
}

/** Each call on the share fails from now on, and so does a new mount. */
export async function withdrawShare(guest: Guest): Promise<void> {
  await guest.run(`exportfs -u ${exported}; exportfs -f; while stat /mnt/backup; do sleep 1; done`);
}

/** Each call on the share hangs from now on. */
export async function stopShareServer(guest: Guest): Promise<void> {
  await guest.run('rpc.nfsd 0; while timeout --signal KILL 5 stat /mnt/backup; do sleep 1; done');
}

export async function repairShare(guest: Guest): Promise<void> {
  await guest.run(`${exportShare}; exportfs -f; ${startServer}; systemctl start mnt-backup.mount; ls /mnt/backup`);
}

/** Waits until a thread of the broker is inside a call on the share. */
export async function untilBrokerWaitsForShare(guest: Guest): Promise<void> {
  await guest.run(`
    pid=$(systemctl show streambus --value --property MainPID)
    until grep -q nfs /proc/$pid/task/*/stack; do kill -0 $pid; sleep 1; done`);
}
