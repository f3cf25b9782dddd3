import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withOptionsTables } from '../../../scripts/options-table.ts';
import { runReadmeExample } from '../../../scripts/readme-example.ts';
import { readStartOptions } from '../src/start/options.ts';

it('the README’s example of many groups runs', async () => {
  await runReadmeExample(import.meta.url, undefined, 'Many groups');
});

it('its table of options is that of the schema', async () => {
  const file = join(import.meta.dirname, '../README.md');
  await expect(withOptionsTables(file, { startRaftNode: readStartOptions })).toMatchFileSnapshot(file);
});
