import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { withOptionsTables } from '../../../scripts/options-table.ts';
import { runReadmeExample } from '../../../scripts/readme-example.ts';
import { readServerOptions } from '../src/server-options.ts';

it('the README’s example runs', async () => {
  await expect(runReadmeExample(import.meta.url)).resolves.toBeUndefined();
});

it('the README’s table of options follows the schema', async () => {
  const readme = fileURLToPath(new URL('../README.md', import.meta.url));
  await expect(withOptionsTables(readme, { KafkaServer: readServerOptions })).toMatchFileSnapshot(readme);
});
