/** An emulated CPU on a busy host can stall for longer than the product's timeouts. The tests assert no times. */

/** Options of `cluster init`. */
export const slowMachineOptions: string = [
  // Less than the unit's TimeoutStopSec.
  'shutdown.timeout.ms=25000',
  'broker.session.timeout.ms=30000',
  'disk.timeout.ms=60000',
  'login.timeout.ms=60000',
  // The brokers on the host would demote the guest, and it would never lead.
  'broker.demotion.mode=off',
]
  .map((setting) => `--set ${setting}`)
  .join(' ');

/** The timeouts of commands that no option changes: for a connection, and for the start by `cluster install`. */
const fixedTimeouts = /not complete within \d+ ms|the broker does not listen on port/;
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
