/** An emulated CPU on a busy host can stall for longer than the product's timeouts. The tests assert no times. */
import type { Guest } from '../guest/guest.ts';

const settings = [
  'broker.session.timeout.ms=30000',
  'disk.timeout.ms=60000',
  'login.timeout.ms=60000',
  // The brokers on the host would demote the guest, and it would never lead.
  'broker.demotion.mode=off',
];

/** Options of `cluster init`. A handover gets only a part of the time for a stop: with `processes`, an eighth. */
export function slowMachineOptions(shutdownTimeoutMs = 240_000): string {
  return [...settings, `shutdown.timeout.ms=${shutdownTimeoutMs}`].map((setting) => `--set ${setting}`).join(' ');
}

/** Adds a drop-in that allows a slow stop, and keeps the compile cache, which is otherwise empty at each start. */
export async function adaptService(guest: Guest): Promise<void> {
  await guest.writeFile(
    '/etc/systemd/system/streambus.service.d/slow-machine.conf',
    `[Service]
TimeoutStopSec=300
CacheDirectory=streambus
CacheDirectoryMode=0700
Environment=NODE_COMPILE_CACHE=/var/cache/streambus
`,
  );
  await guest.run('systemctl daemon-reload');
}

/** The timeouts of commands that no option changes: for a connection, and for the start by `cluster install`. */
const fixedTimeouts =
  /not complete within \d+ ms|not complete the TLS handshake in time|the broker does not listen on port/;
const maxAttempts = 10;

/** Runs a command again if it has only run out of time. */
export async function retryIfSlow(run: () => Promise<string>): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await run();
    } catch (thrown) {
      if (attempt === maxAttempts || !fixedTimeouts.test(String(thrown))) throw thrown;
    }
  }
}
