import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePort } from '@streambus/runtime/node';
import { startLineProcess } from '@streambus-testing/processes';
import { expect, it, onTestFinished } from 'vitest';

it('the service has fewer than 50 lines, and keeps keys and locks when a process is killed', async () => {
  let code = await readFile(new URL('../src/main.ts', import.meta.url), 'utf8');
  expect(code.trimEnd().split('\n').length).toBeLessThan(50);

  // The copy is inside the package, so that its imports resolve. It gets free ports and its own working directory.
  const directory = await mkdtemp(join(import.meta.dirname, 'readme-example-'));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  for (const port of [7001, 7002, 7003]) code = code.replace(`:${port}'`, `:${await freePort()}'`);
  const ports = [await freePort(), await freePort(), await freePort()];
  code = code.replace('8000 + nodeId', `[${ports}][nodeId - 1]`);
  const file = join(directory, 'main.ts');
  await writeFile(file, `process.chdir(import.meta.dirname);\n${code}`);

  const start = (id: number) => startLineProcess(process.execPath, ['--conditions=@streambus/source', file, `${id}`]);
  await using one = start(1);
  await using two = start(2);
  await using three = start(3);
  for (const node of [one, two, three]) await node.until('it listens', (lines) => lines.length > 0, 120_000);
  const call = async (id: number, method: string, path: string, body?: string): Promise<string> => {
    const response = await fetch(`http://127.0.0.1:${ports[id - 1]}${path}`, { method, body: body ?? null });
    return `${response.status} ${await response.text()}`.trim();
  };

  await expect.poll(() => call(1, 'PUT', '/keys/ann', 'coffee')).toBe('204');
  expect([await call(1, 'POST', '/locks/oven'), await call(2, 'POST', '/locks/oven')]).toEqual(['200 1', '409']);
  await one.kill('SIGKILL');
  await expect.poll(() => call(2, 'GET', '/keys/ann')).toBe('200 coffee');
  expect([await call(3, 'DELETE', '/locks/oven', '7'), await call(3, 'DELETE', '/locks/oven', '1')]).toEqual([
    '409',
    '204',
  ]);
  expect(await call(2, 'POST', '/locks/oven')).toBe('200 2');
  expect([await call(2, 'DELETE', '/keys/ann'), await call(3, 'GET', '/keys/ann')]).toEqual(['204', '404']);
});
