import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it, vi } from 'vitest';
import { listenForProcesses } from './handed-connections.ts';

/** Responds on each connection that it is given. */
const program = `
  process.on('message', (_, socket) => {
    process.send('streambus-connection-taken ');
    socket?.end('served');
  });
  process.send('ready');
`;

async function startProcess(): Promise<ChildProcess> {
  const child = spawn(process.execPath, ['-e', program], { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
  await once(child, 'message');
  return child;
}

/** What a client reads until its connection ends. */
function responseAt(port: number): Promise<string> {
  const socket = connect(port, '127.0.0.1');
  let text = '';
  socket.on('data', (data) => {
    text += data;
  });
  socket.on('error', () => {});
  return once(socket, 'close').then(() => text);
}

it.skipIf(process.platform === 'win32')(
  'gives the connections that a killed process had not taken to another one (needs POSIX)',
  async () => {
    const listener = await listenForProcesses({ host: '127.0.0.1', port: 0 });
    const [hanging, healthy] = await Promise.all([startProcess(), startProcess()]);
    try {
      hanging.kill('SIGSTOP');
      listener.share(hanging);
      const send = vi.spyOn(hanging, 'send');
      const clients = [
        responseAt(listener.address.port),
        responseAt(listener.address.port),
        responseAt(listener.address.port),
      ];
      await vi.waitFor(() => expect(send).toHaveBeenCalledTimes(3), 60_000);
      listener.share(healthy);
      hanging.kill('SIGKILL');
      expect(await Promise.all(clients)).toEqual(['served', 'served', 'served']);
    } finally {
      hanging.kill('SIGKILL');
      healthy.kill('SIGKILL');
      await listener.close();
    }
  },
);
