/** Finds out whether the installed broker has joined its cluster. An open port does not show that. */
import { get as getPlain } from 'node:http';
import { get as getSecure } from 'node:https';
import { delay } from '@streambus/runtime';
import { type BrokerConfig, isWildcard } from '@streambus/settings';
import type { InstallContext } from './installation.ts';
import { requireActive } from './service.ts';

export type Membership = 'joined' | 'waiting' | 'unknown';

/** A founder cannot join before a majority is installed, so it gets only the time in which peers would refuse it. */
const founderTimeoutMs = 5000;
const joinTimeoutMs = 30_000;
const pollIntervalMs = 250;
const responseTimeoutMs = 2000;

/** Waits briefly until the broker of the service is ready. @throws CliError if it exits, as when its peers refuse it */
export async function untilJoined(config: BrokerConfig, context: InstallContext): Promise<Membership> {
  const { machine, clock, isReady } = context;
  if (isReady === undefined || config.adminListen === undefined) return 'unknown';
  const endMs =
    clock.monotonicMs() + (config.join === undefined && config.peers?.length !== 1 ? founderTimeoutMs : joinTimeoutMs);
  for (; ; await delay(clock, pollIntervalMs)) {
    const hasJoined = await isReady(config);
    await requireActive(machine);
    if (hasJoined) return 'joined';
    if (clock.monotonicMs() >= endMs) return 'waiting';
  }
}

/** Requests `/health/ready` of the broker on this machine. */
export function requestReadiness({
  adminListen,
  adminTls,
}: Pick<BrokerConfig, 'adminListen' | 'adminTls'>): Promise<boolean> {
  if (adminListen === undefined) return Promise.resolve(false);
  const { host, port } = adminListen;
  const request = {
    host: isWildcard(host) ? '127.0.0.1' : host,
    port,
    path: '/health/ready',
    agent: false,
    timeout: responseTimeoutMs,
    // The request carries no secret, and the certificate need not name a local address.
    rejectUnauthorized: false,
  };
  return new Promise((resolve) => {
    const get = adminTls ? getSecure : getPlain;
    const sent = get(request, (response) => resolve(response.resume().statusCode === 200));
    sent.on('timeout', () => sent.destroy()).on('error', () => resolve(false));
  });
}
