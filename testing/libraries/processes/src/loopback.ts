import { threadId } from 'node:worker_threads';

let hosts = 0;

/**
 * Returns a loopback address that no concurrent test uses (Linux routes all of 127.0.0.0/8). With a fixed port below the
 * ephemeral range, a restarted process finds its address free.
 */
export function uniqueLoopbackHost(): string {
  const worker = (process.pid * 4 + threadId) & 0xffff;
  return `127.${1 + ((worker >>> 8) % 254)}.${worker & 0xff}.${1 + (hosts++ % 254)}`;
}
