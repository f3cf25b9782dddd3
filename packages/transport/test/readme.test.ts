import { freePort } from '@streambus/runtime/node';
import { type LineProcess, startLineProcess } from '@streambus-testing/processes';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runReadmeExample } from '../../../scripts/readme-example.ts';

async function untilPrinted(line: string, ...members: readonly LineProcess[]): Promise<void> {
  for (const member of members) await member.until(line, (lines) => lines.includes(line), 120_000);
}

it('the example in README.md is a chat of three processes', async () => {
  await runReadmeExample(import.meta.url, async (file) => {
    const ports = [await freePort(), await freePort(), await freePort()].map(String);
    const start = (id: string) =>
      startLineProcess(process.execPath, ['--conditions=@streambus/source', file, id, ...ports]);
    await using ann = start('1');
    await using bob = start('2');
    await using cid = start('3');
    await untilPrinted('* 1 is connected', bob, cid);
    await untilPrinted('* 2 is connected', ann, cid);
    await untilPrinted('* 3 is connected', ann, bob);
    cid.write('hello');
    await untilPrinted('3: hello', ann, bob);
    ann.write('hello, 3');
    await untilPrinted('1: hello, 3', bob, cid);
    expect(await bob.end()).toBe(0);
    await untilPrinted('* 2 disconnected: stopped', ann, cid);
    expect(await Promise.all([ann.end(), cid.end()])).toEqual([0, 0]);
  });
});

it('its example under “Test your own transport” runs', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());
  await runReadmeExample(import.meta.url, undefined, 'Test your own transport');
  expect(log).toHaveBeenCalledWith('ok Stop: frees the address');
});
