import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import * as net from 'node:net';
import { fileURLToPath } from 'node:url';
import { listenForProcesses } from '@streambus/runtime/node';
import { describe, expect, it } from 'vitest';

const program = fileURLToPath(new URL('./handed-connections-child.ts', import.meta.url));

/** A process that responds on each connection with its id and what it was sent. */
async function startChild(): Promise<ChildProcess> {
  const child = fork(program, { execArgv: ['--conditions=@streambus/source'] });
  await once(child, 'message');
  return child;
}

async function ask(port: number): Promise<string> {
  const socket = net.connect({ port, host: '127.0.0.1' });
  socket.end('hello');
  let text = '';
  for await (const piece of socket) text += String(piece);
  return text;
}

describe('a listener that several processes share', () => {
  it('lets connections wait for the first process, then gives them to each in turn, and to none that has ended', async () => {
    const listener = await listenForProcesses({ host: '127.0.0.1', port: 0 }, 'INSIDE');
    const { port } = listener.address;
    const early = ask(port);
    const [one, other] = await Promise.all([startChild(), startChild()]);
    listener.share(one);
    expect(await early).toBe(`${one.pid} hello`);
    listener.share(other);
    const responses = new Set([await ask(port), await ask(port)]);
    expect(responses).toEqual(new Set([`${one.pid} hello`, `${other.pid} hello`]));
    one.kill('SIGKILL');
    await once(one, 'exit');
    expect([await ask(port), await ask(port)]).toEqual([`${other.pid} hello`, `${other.pid} hello`]);
    other.kill('SIGKILL');
    await listener.close();
    await expect(ask(port)).rejects.toThrow('ECONNREFUSED');
  });
});
