import { readFile, writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { hasPostgres } from '@streambus-testing/harness';
import { describe, expect, it } from 'vitest';
import { runReadmeExample } from '../../../scripts/readme-example.ts';
import { readTopic, untilRelayed, useServers } from './support/use-servers.ts';

describe.skipIf(!hasPostgres())('the README (needs PostgreSQL)', () => {
  const servers = useServers();

  it('has an example that runs', async () => {
    await servers.pool.query('create table orders (item text)');
    await runReadmeExample(import.meta.url, async (file) => {
      const code = (await readFile(file, 'utf8'))
        .replace('localhost:9092', servers.broker.bootstrap)
        .replace('postgres://localhost/shop', servers.url);
      await writeFile(file, `${code}\nexport { cluster, pool, relay };`);
      const { cluster, pool, relay } = await import(/* @vite-ignore */ pathToFileURL(file).href);
      await untilRelayed(servers.pool, 'streambus_outbox');
      await relay.close();
      await Promise.all([cluster.close(), pool.end()]);
    });
    expect(await readTopic(servers.cluster, 'orders')).toMatchObject([{ key: 'customer-7', value: 'coffee' }]);
  });
});
