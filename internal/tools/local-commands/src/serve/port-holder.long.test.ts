import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { nodeClock } from '@streambus/runtime/node';
import { expect, it, onTestFinished } from 'vitest';
import { findPortHolder } from './port-holder.ts';

it.runIf(process.platform === 'linux')('tells apart two processes with one port on different addresses', async () => {
  await using server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const program = `require('node:net').createServer().listen(${port}, '127.0.0.2', () => console.log('listening'))`;
  const other = spawn(process.execPath, ['--eval', program]);
  onTestFinished(() => void other.kill());
  await once(other.stdout, 'data');
  expect(await findPortHolder({ host: '127.0.0.1', port }, nodeClock)).toContain(`process ${process.pid} (`);
  expect(await findPortHolder({ host: '127.0.0.2', port }, nodeClock)).toContain(`process ${other.pid} (`);
});
