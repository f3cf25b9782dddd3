import { join } from 'node:path';
import { cached, MissingError, runProgram } from '@streambus-testing/harness';

/** The cloud kernel has NVMe and ext4 built in, so the guest needs no initrd. The smallest initrd tool satisfies its package. */
const packages = [
  'linux-image-cloud-amd64',
  'tiny-initramfs',
  'systemd-sysv',
  'kmod',
  'iproute2',
  'procps',
  'sudo',
  'curl',
  'openssl',
  'libatomic1',
  'nfs-kernel-server',
];
const parameters = ['--variant=minbase', '--dpkgopt=force-unsafe-io', `--include=${packages.join(',')}`, 'bookworm'];
const downloadTimeoutMs = 20 * 60_000;

/** Like `cached`, in the directory `TEST_GUEST_CACHE` if that is set. */
export function cachedForGuests(...[name, inputs, fill]: Parameters<typeof cached>): Promise<string> {
  return cached(name, inputs, fill, process.env['TEST_GUEST_CACHE']);
}

/**
 * Installs Debian, once per machine; resolves with a tar archive of its files.
 *
 * @throws MissingError if Debian's packages cannot be fetched
 */
export async function fetchDebian(): Promise<string> {
  const directory = await cachedForGuests('guest-debian', parameters, async (target) => {
    const { code, stderr } = await runProgram('mmdebstrap', [...parameters, join(target, 'root.tar')], {
      timeoutMs: downloadTimeoutMs,
    });
    if (code === 0) return;
    const message = `mmdebstrap ended with ${code}: ${stderr.slice(-2000)}`;
    throw /Failed to fetch/.test(stderr) ? new MissingError(message) : new Error(message);
  });
  return join(directory, 'root.tar');
}
