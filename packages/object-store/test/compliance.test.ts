import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createNodeDisk, nodeClock, nodeRandom } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { describe, it } from 'vitest';
import { createMemoryStore, type ObjectStore, openDirectoryStore, openS3Store } from '../src/index.ts';
import { objectStoreCompliance, startFakeS3 } from '../src/testing/index.ts';

const ports = { clock: nodeClock, random: nodeRandom };

interface Opened {
  readonly store: ObjectStore;
  readonly close: () => unknown;
}

const stores: Readonly<Record<string, () => Opened | Promise<Opened>>> = {
  memory: () => ({ store: createMemoryStore(), close: () => {} }),
  'a directory in memory': () => ({
    store: openDirectoryStore('/backup', { ...ports, disk: createMemoryDisk({ directories: ['/backup'] }) }),
    close: () => {},
  }),
  'a directory on disk': () => {
    const directory = mkdtempSync(join(tmpdir(), 'object-store-'));
    return {
      store: openDirectoryStore(directory, { ...ports, disk: createNodeDisk() }),
      close: () => rmSync(directory, { recursive: true }),
    };
  },
  S3: async () => {
    const server = await startFakeS3();
    const environment = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };
    const options = { bucket: 'bucket', prefix: 'some/prefix', endpoint: server.endpoint };
    const store = openS3Store(options, { ...ports, disk: createMemoryDisk(), environment });
    return {
      store,
      async close() {
        await store.close();
        await server.close();
      },
    };
  },
};

describe.each(Object.entries(stores))('%s as ObjectStore', (_, open) => {
  it.each(objectStoreCompliance)('$name', async ({ run }) => {
    const { store, close } = await open();
    try {
      await run({ store });
    } finally {
      await close();
    }
  });
});
