import { fileURLToPath } from 'node:url';
import { connect } from '@streambus/client';
import { makeTemporaryDirectory, startBrokerProcess, startLineProcess } from '@streambus-testing/harness';
import { expect, it } from 'vitest';

const program = fileURLToPath(new URL('./support/slow-reader.ts', import.meta.url));
const records = 1_000_000;
/** Default of `maxAheadBytes`. */
const aheadBytes = 64 * 1024 * 1024;

it('memory stays flat while slow readers are a million records behind', async () => {
  await using directory = await makeTemporaryDirectory();
  await using broker = await startBrokerProcess({ dataDir: directory.path });
  await using cluster = connect(broker.bootstrap);
  await cluster.admin.createTopic('orders', { partitions: 12 });
  const value = Buffer.alloc(1000, 'x');
  function* all(): Iterable<{ readonly value: Buffer }> {
    for (let left = records; left > 0; left--) yield { value };
  }
  await cluster.sendAll('orders', all());
  for (const way of ['alone', 'group', 'handlers']) {
    const parameters = ['--expose-gc', '--conditions=@streambus/source', program, broker.bootstrap, 'orders', way];
    await using reader = startLineProcess(process.execPath, parameters);
    await reader.until('15,000 records', ({ length }) => length > 15, 250_000);
    const [before = 0, ...bytes] = reader.lines.map(Number);
    expect(Math.max(...bytes) - before, way).toBeLessThan(aheadBytes);
  }
}, 900_000);
