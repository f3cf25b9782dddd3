import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withOptionsTables } from '../../../scripts/options-table.ts';
import { runAsProgram, runReadmeExample } from '../../../scripts/readme-example.ts';
import { readLogOptions } from '../src/context/log-options.ts';

it.each([
  ['', '0 order 12 was paid'],
  ['Many logs, one sync', 'durable in 2 logs'],
])('the example under “%s” of README.md prints: %s', (heading, line) =>
  runReadmeExample(import.meta.url, async (file) => expect(await runAsProgram(file)).toEqual([line]), heading),
);

it('its table of options is that of the schema', async () => {
  const file = join(import.meta.dirname, '../README.md');
  await expect(withOptionsTables(file, { openLog: readLogOptions })).toMatchFileSnapshot(file);
});
