import { readFile, writeFile } from 'node:fs/promises';
import { freePort } from '@streambus/runtime/node';
import { isFull } from '@streambus/runtime/seeds';
import { expect, it, vi } from 'vitest';
import { runAsProgram, runReadmeExample } from '../../../scripts/readme-example.ts';

it('in the first example of README.md, one node gets the response of another', async () => {
  await runReadmeExample(import.meta.url, async (file) => {
    const ports = `[0, ${await freePort()}, ${await freePort()}]`;
    await writeFile(file, (await readFile(file, 'utf8')).replace(/7100 \+ (\w+)/g, `${ports}[$1]`));
    expect(await runAsProgram(file)).toEqual(['120']);
  });
});

if (isFull())
  it('in its example under “Channels”, two peers exchange a message in at most 12 lines', async () => {
    await runReadmeExample(
      import.meta.url,
      async (file) => {
        const code = await readFile(file, 'utf8');
        expect(code.trimEnd().split('\n').length).toBeLessThanOrEqual(12);
        expect(code.match(/(?<=from ')[^']+/g)).toEqual(['@streambus/transport']);
        await writeFile(file, code.replace('7100 + id', `id === 1 ? ${await freePort()} : ${await freePort()}`));
        expect((await runAsProgram(file)).toSorted()).toEqual(['1 says: hello, 2', '2 says: hello, 1']);
      },
      'Channels',
    );
  });

it('its example under “Test without sockets” gets a response, and then a timeout', async () => {
  using log = vi.spyOn(console, 'log').mockReturnValue();
  await runReadmeExample(import.meta.url, undefined, 'Test without sockets');
  expect(log.mock.calls).toEqual([[120], ['MESSENGER_TIMEOUT']]);
});

if (isFull())
  it('its example under “Test your own transport” runs', async () => {
    using log = vi.spyOn(console, 'log').mockReturnValue();
    await runReadmeExample(import.meta.url, undefined, 'Test your own transport');
    expect(log).toHaveBeenCalledWith('ok Stop: frees the address');
  });
