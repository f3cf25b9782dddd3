import { nodeClock } from '@streambus/runtime/node';
import { createMemoryNetwork, createMemoryTls, createSeededRandom } from '@streambus/runtime/testing';
import { describeTlsCompliance } from '../src/index.ts';

const seed = Number(process.env['TEST_SEED'] ?? 11);

describeTlsCompliance(`createMemoryTls over a network that splits data at random (TEST_SEED=${seed})`, () => ({
  tls: createMemoryTls({ clock: nodeClock }),
  network: createMemoryNetwork({ clock: nodeClock, random: createSeededRandom(seed) }),
  host: '127.0.0.1',
}));
