import { once } from 'node:events';
import { createServer } from 'node:net';
import { Worker } from 'node:worker_threads';
import { expect, it } from 'vitest';
import { freePort } from './free-port.ts';

it('free ports exclude allocated ports, ports in use and ephemeral ports', async () => {
  let first = await freePort();
  // Every twentieth port begins a part that another process may have.
  if ((first + 1) % 20 === 0) first = await freePort();
  await using server = createServer().listen(first + 1, '127.0.0.1');
  await once(server, 'listening');
  const ports = await Promise.all(Array.from({ length: 250 }, freePort));
  expect(new Set([first, first + 1, ...ports]).size).toBe(252);
  expect(Math.min(...ports)).toBeGreaterThanOrEqual(10_000);
  expect(Math.max(...ports)).toBeLessThan(30_000);
});

it('threads and processes that run side by side get different ones, though none listens yet', async () => {
  const program = `
    const { parentPort } = require('node:worker_threads');
    import(${JSON.stringify(new URL('free-port.ts', import.meta.url).href)}).then(async ({ freePort }) => {
      parentPort.postMessage(await Promise.all(Array.from({ length: 50 }, freePort)));
      parentPort.on('message', () => {});
    });`;
  const workers = Array.from({ length: 3 }, () => new Worker(program, { eval: true }));
  const responses = await Promise.all(workers.map((worker) => once(worker, 'message')));
  const own = await Promise.all(Array.from({ length: 50 }, freePort));
  await Promise.all(workers.map((worker) => worker.terminate()));
  expect(new Set([...responses.flat(2), ...own]).size).toBe(200);
});
