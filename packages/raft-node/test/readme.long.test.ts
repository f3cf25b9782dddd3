import { readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { freePort } from '@streambus/runtime/node';
import { type LineProcess, startLineProcess } from '@streambus-testing/processes';
import { expect, it } from 'vitest';
import { runReadmeExample } from '../../../scripts/readme-example.ts';

/** Gives the program free ports, and its own directory as the working directory. @returns its original code */
async function isolate(file: string): Promise<string> {
  const original = await readFile(file, 'utf8');
  let code = `process.chdir(${JSON.stringify(dirname(file))});\n${original}`;
  for (const port of [7001, 7002, 7003]) code = code.replaceAll(`:${port}'`, `:${await freePort()}'`);
  await writeFile(file, code);
  return original;
}

const start = (...args: readonly string[]): LineProcess =>
  startLineProcess(process.execPath, ['--conditions=@streambus/source', ...args]);

async function countOf(process: LineProcess): Promise<string | undefined> {
  await process.until('its result', (lines) => lines.length > 0, 120_000);
  return process.lines[0]?.split(' ').at(-1);
}

it.each(['A replicated counter', 'Your own state machine'])(
  'the README’s counter in "%s" has at most 20 lines, runs as three processes, and survives a kill',
  async (heading) => {
    const run = async (file: string): Promise<void> => {
      expect((await isolate(file)).trimEnd().split('\n').length).toBeLessThanOrEqual(20);
      await using one = start(file, '1');
      await using two = start(file, '2');
      await using three = start(file, '3');
      expect((await Promise.all([one, two, three].map(countOf))).sort()).toEqual(['1', '2', '3']);
      await one.kill('SIGKILL');
      await using again = start(file, '1');
      expect(await countOf(again)).toBe('4');
    };
    await runReadmeExample(import.meta.url, run, heading);
  },
);

it('its example of adding and removing nodes runs', async () => {
  const run = async (file: string): Promise<void> => {
    await isolate(file);
    await using program = start(file);
    expect([await program.ended, program.stderr]).toEqual([0, '']);
  };
  await runReadmeExample(import.meta.url, run, 'Adding and removing nodes');
});
