import { startBroker, startCluster } from 'streambus';
import { describe, expect, it } from 'vitest';

/** As a program in JavaScript may call them. */
const begin = { startBroker, startCluster } as Readonly<Record<string, (options: unknown) => Promise<AsyncDisposable>>>;

async function refusal(name: string, options: unknown): Promise<string> {
  try {
    await using _ = await begin[name]?.(options);
  } catch (thrown) {
    expect(thrown).toMatchObject({ name: 'ConfigError' });
    return String(thrown);
  }
  return 'none';
}

describe('options that there are not, and values that they cannot have, are refused', () => {
  it.each<[string, unknown, string]>([
    ['startBroker', { storag: 'temp' }, 'startBroker has no option storag; did you mean storage?'],
    ['startBroker', { prot: 1 }, 'startBroker has no option prot; did you mean port?'],
    [
      'startBroker',
      { colour: 1 },
      'startBroker has no option colour; its options are port, adminPort, storage, config, logger',
    ],
    ['startBroker', { port: '9092' }, 'port of startBroker is "9092"; it must be an integer from 0 to 65535'],
    [
      'startBroker',
      { storage: 'disk' },
      `storage of startBroker is "disk"; it must be 'memory', 'temp' or { dir: 'a path' }`,
    ],
    ['startBroker', { config: { numPartitons: 6 } }, 'config has no setting numPartitons; did you mean numPartitions?'],
    [
      'startBroker',
      { config: { 'controller.quorum.voters': '1@a:9093' } },
      'config has no setting controller.quorum.voters; it is a setting of Apache Kafka, which StreamBus calls peers',
    ],
    ['startBroker', { config: { numPartitions: 0 } }, 'num.partitions is "0"'],
    ['startBroker', { logger: console.log }, 'logger of startBroker is a function; it must be a logger with'],
    ['startBroker', 9092, 'the options of startBroker are a number; they must be an object'],
    ['startCluster', null, 'the options of startCluster are null; they must be an object'],
    ['startCluster', { broker: 3 }, 'startCluster has no option broker; did you mean brokers?'],
    ['startCluster', { storage: 'memory' }, `storage of startCluster is "memory"; it must be 'temp' or`],
    ['startCluster', { readyTimeoutMs: 0 }, 'readyTimeoutMs of startCluster is 0; it must be a number of at least 1'],
    ['startCluster', { config: { dataDir: '/x' } }, 'config.dataDir is set; allowed: none, as startCluster chooses it'],
  ])('%s(%j)', async (name, options, message) => {
    expect(await refusal(name, options)).toContain(message);
  });

  it('and all of them at once', async () => {
    expect(await refusal('startBroker', { prot: 1, port: -1 })).toMatch(/port of startBroker is -1.*\n.*prot/);
  });
});
