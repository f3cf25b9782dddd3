import { readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { formatAddress } from '@streambus/runtime';
import { createNodeNetwork } from '@streambus/runtime/node';
import { expect, it } from 'vitest';
import { withOptionsTables } from '../../../scripts/options-table.ts';
import { runReadmeExample } from '../../../scripts/readme-example.ts';
import { readRunOptions } from '../src/consuming/consumer-options.ts';
import { readConnectOptions } from '../src/support/options/check-options.ts';
import { FakeCluster } from './support/fake-cluster.ts';

it('the table of options in the reference follows the schema', async () => {
  const page = fileURLToPath(new URL('../../../docs/reference/client-options.md', import.meta.url));
  await expect(withOptionsTables(page, { connect: readConnectOptions, run: readRunOptions })).toMatchFileSnapshot(page);
});

it('the example of the README runs', async () => {
  const cluster = new FakeCluster('orders', 3);
  await cluster.listen(createNodeNetwork());
  try {
    await runReadmeExample(import.meta.url, async (file) => {
      const code = await readFile(file, 'utf8');
      await writeFile(file, code.replace('localhost:9092', formatAddress(cluster.address)));
      await import(/* @vite-ignore */ pathToFileURL(file).href);
    });
  } finally {
    await cluster.close();
  }
  expect(cluster.partitions.flat()).toEqual(['coffee']);
});
