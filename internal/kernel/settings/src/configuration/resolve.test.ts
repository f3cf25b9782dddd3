import { manualPage } from '@streambus/runtime';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fileLayer } from '../files/file-layer.ts';
import { type ConfigKey, keyOf, propertyOf } from '../registry/config-key.ts';
import { configKeys, factsOfKey } from '../registry/settings.ts';
import { ConfigError } from './errors.ts';
import { assignmentsLayer, environmentLayer } from './layers.ts';
import { peerAdvertiseOf, peerListenOf } from './listeners.ts';
import { developerPreset } from './presets.ts';
import { type ConfigLayer, configSourceKinds, makeBrokerConfig, resolveConfig } from './resolve.ts';

/** Values of which each setting allows one that is not its default. */
const candidates: readonly string[] = [
  ...[
    'true',
    'false',
    '127.0.0.1:9094',
    '[::1]:0',
    '1@127.0.0.1:9093,2@[::1]:9093,3@localhost:9094',
    'none',
    'orders_1-a',
  ],
  '/var/lib/stream bus',
];

/** A value that is allowed, is not the default, and does not conflict with the defaults of the others. */
function otherValueOf(key: ConfigKey): string {
  const { defaultText, placeholder, parse } = factsOfKey(key);
  const near = [1, -1].map((step) => String(Number(defaultText) + step));
  const found = [...near, '3', '4096', '0.25', ...placeholder.split('|'), ...candidates].find((text) => {
    if (text === defaultText || parse(text) === undefined) return false;
    try {
      return resolveConfig([{ kind: 'set', values: { [key]: text } }]).entries.length > 0;
    } catch {
      return false;
    }
  });
  // min.insync.replicas allows no other value without more replicas.
  return found ?? defaultText;
}

const variableOfKey = (key: ConfigKey): string => `STREAMBUS_${key.replaceAll('.', '_').toUpperCase()}`;

/** The same value by each way in. */
const waysIn: readonly ((key: ConfigKey, value: string) => ConfigLayer)[] = [
  (key, value) => ({ kind: 'flag', values: { [key]: value } }),
  (key, value) => assignmentsLayer([`${key}=${value}`]),
  (key, value) => environmentLayer({ PATH: '/bin', [variableOfKey(key)]: value }),
  (key, value) => fileLayer('broker.json', JSON.stringify({ [key]: value })),
  (key, value) => fileLayer('broker.json', `{${JSON.stringify(key)}: ${asJson(value)}}`),
];

function asJson(value: string): string {
  return /^(?:-?[0-9]+|true|false)$/.test(value) ? value : JSON.stringify(value);
}

function entryOf(layers: readonly ConfigLayer[], key: ConfigKey): { readonly value: string; readonly source: string } {
  const entry = resolveConfig(layers).entries.find((each) => each.key === key);
  if (entry === undefined) throw new Error(`no entry for ${key}`);
  return { value: entry.value, source: entry.source };
}

function problemsOf(layers: readonly ConfigLayer[]): readonly string[] {
  try {
    resolveConfig(layers);
  } catch (error) {
    if (error instanceof ConfigError) return error.problems.map(({ message }) => message);
    throw error;
  }
  throw new Error('the configuration was accepted');
}

it('finds the files that a configuration file names from its own directory', () => {
  const passwordFileOf = (path: string, value: string): string | undefined =>
    resolveConfig([fileLayer(path, JSON.stringify({ 'admin.password.file': value, 'data.dir': './data' }))]).config
      .adminPasswordFile;
  expect(passwordFileOf('/etc/streambus/broker.json', 'password')).toBe('/etc/streambus/password');
  expect(passwordFileOf('broker-1/broker.json', './password')).toBe('broker-1/./password');
  expect(passwordFileOf('broker-1/broker.json', '/password')).toBe('/password');
  expect(passwordFileOf('broker-1/broker.json', 'none')).toBeUndefined();
  expect(resolveConfig([fileLayer('a/b.json', '{"data.dir": "./data"}')]).config.dataDir).toBe('./data');
});

describe('keys', () => {
  it('each has a default that it allows', () => {
    expect(resolveConfig([]).entries.map(({ value }) => value)).toEqual(
      configKeys.map((key) => factsOfKey(key).defaultText),
    );
  });

  it('each is a property in camel case and back', () => {
    expect(configKeys.map((key) => keyOf(propertyOf(key)))).toEqual(configKeys);
    expect(Object.keys(resolveConfig([]).config).sort()).toEqual(configKeys.map(propertyOf).sort());
  });

  const shownKeys = configKeys.filter((key) => !factsOfKey(key).isSecret);

  it.each(shownKeys)('%s comes in by flag, --set, environment and file', (key) => {
    const value = otherValueOf(key);
    for (const wayIn of waysIn) expect(entryOf([wayIn(key, value)], key).value).toBe(value);
  });

  it.each(configKeys)('%s goes through code and comes out the same', (key) => {
    const { config } = resolveConfig([{ kind: 'set', values: { [key]: otherValueOf(key) } }]);
    expect(makeBrokerConfig({ [propertyOf(key)]: config[propertyOf(key)] })).toEqual(config);
  });

  it.each(shownKeys)(
    '%s refuses what it does not allow, naming itself, the value, its place and what it allows',
    (key) => {
      const bad = factsOfKey(key).parse('no such value!') === undefined ? 'no such value!' : '';
      const reason = factsOfKey(key).problemOf?.(bad);
      const problem = reason === undefined ? '' : `: ${reason}`;
      expect(problemsOf([environmentLayer({}), { kind: 'flag', values: { [key]: bad } }])).toEqual([
        `${key} is ${JSON.stringify(bad)} (flag --${key.replaceAll('.', '-')})${problem}; allowed: ${factsOfKey(key).allowed}`,
      ]);
    },
  );
});

describe('precedence', () => {
  it('is flag, --set, environment, file, preset, default, whatever order the layers come in', async () => {
    const kinds = configSourceKinds.filter((kind) => kind !== 'default');
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.constantFrom(...kinds)),
        fc.constantFrom<ConfigKey>('node.id', 'log.retention.ms', 'num.partitions'),
        (present, key) => {
          const layers = present.map((kind): ConfigLayer => ({ kind, values: { [key]: 10 + kinds.indexOf(kind) } }));
          const strongest = kinds.findLast((kind) => present.includes(kind));
          const expected =
            strongest === undefined
              ? { value: factsOfKey(key).defaultText, source: 'default' }
              : { value: String(10 + kinds.indexOf(strongest)), source: strongest };
          expect(entryOf(layers, key)).toEqual(expected);
        },
      ),
    );
  });

  it('the last --set of a key wins', () => {
    expect(entryOf([assignmentsLayer(['node.id=2', 'node.id=3'])], 'node.id').value).toBe('3');
  });

  it('the developer preset lies beneath all that the user says', () => {
    const preset: ConfigLayer = { kind: 'preset', name: 'dev', values: developerPreset };
    expect(entryOf([preset], 'auto.create.topics.enable')).toEqual({ value: 'true', source: 'preset' });
    const file = fileLayer('f.json', '{"auto.create.topics.enable": false}');
    expect(entryOf([preset, file], 'auto.create.topics.enable')).toEqual({ value: 'false', source: 'file' });
  });

  it('a value that a stronger one covers is still not refused for its content, only unknown keys are', () => {
    const layers: ConfigLayer[] = [
      { kind: 'file', name: 'f.json', values: { 'node.id': 'bad' } },
      { kind: 'flag', values: { 'node.id': '2' } },
    ];
    expect(entryOf(layers, 'node.id').value).toBe('2');
  });
});

describe('where each value comes from', () => {
  it('is said in words', () => {
    const layers = [
      { kind: 'flag', values: { 'node.id': '2' } } as const,
      assignmentsLayer(['storage=memory']),
      environmentLayer({ STREAMBUS_LOG_LEVEL: 'warn' }),
      fileLayer('broker.json', '{"num.partitions": 3}'),
      { kind: 'preset', name: 'dev', values: { 'log.format': 'pretty' } } as const,
    ];
    const said = resolveConfig(layers).entries.filter(({ source }) => source !== 'default');
    expect(said.map(({ key, from }) => [key, from])).toEqual([
      ['node.id', 'flag --node-id'],
      ['storage', '--set storage'],
      ['num.partitions', 'file broker.json'],
      ['log.level', 'environment STREAMBUS_LOG_LEVEL'],
      ['log.format', 'preset dev'],
    ]);
  });
});

describe('unknown keys', () => {
  it('are refused with the key that was probably meant', () => {
    expect(problemsOf([assignmentsLayer(['log.segments.byte=1'])])).toEqual([
      'log.segments.byte (in --set) is not a configuration key; did you mean log.segment.bytes?',
    ]);
    expect(problemsOf([environmentLayer({ STREAMBUS_NODEID: '1' })])).toEqual([
      'STREAMBUS_NODEID (in the environment) is not a configuration key; did you mean STREAMBUS_NODE_ID?',
    ]);
    expect(problemsOf([fileLayer('f.json', '{"log.dirs": "/data", "log.retention.hours": 24}')])).toEqual([
      'log.dirs (in the file f.json) is not a configuration key; it is a setting of Apache Kafka, which StreamBus calls data.dir',
      'log.retention.hours (in the file f.json) is not a configuration key; it is a setting of Apache Kafka, which StreamBus calls log.retention.ms',
    ]);
    expect(problemsOf([fileLayer('f.json', '{"quite.another.thing": 1, "toString": 2}')])).toEqual([
      `quite.another.thing (in the file f.json) is not a configuration key; all keys: ${manualPage('reference/broker-settings')}`,
      `toString (in the file f.json) is not a configuration key; all keys: ${manualPage('reference/broker-settings')}`,
    ]);
  });

  it('do not include what Kubernetes, compose files and the command line put into the environment', () => {
    const { values } = environmentLayer({
      STREAMBUS_SERVICE_HOST: '10.0.0.1',
      STREAMBUS_SERVICE_PORT_KAFKA: '9092',
      STREAMBUS_PORT: 'tcp://10.0.0.1:9092',
      STREAMBUS_PORT_9092_TCP_ADDR: '10.0.0.1',
      STREAMBUS_HEADLESS_SERVICE_HOST: '10.0.0.2',
      STREAMBUS_CONFIG: 'f.json',
      STREAMBUS_BOOTSTRAP: 'a:1',
      STREAMBUS_CLUSTER_ID: '',
      STREAMBUS_NODE_ID: '4',
    });
    expect(values).toEqual({ 'node.id': '4' });
  });
});

describe('several mistakes', () => {
  it('are all reported at once', () => {
    const problems = problemsOf([assignmentsLayer(['node.id=-1', 'nope=1', 'max.connections=-1', 'log.level=loud'])]);
    expect(problems).toHaveLength(4);
  });
});

describe('values that do not go together', () => {
  const conflict = (...assignments: readonly string[]): readonly string[] =>
    problemsOf([assignmentsLayer(assignments)]);

  it('session timeouts', () => {
    expect(conflict('group.min.session.timeout.ms=9000', 'group.max.session.timeout.ms=8000')).toEqual([
      'group.min.session.timeout.ms=9000 is above group.max.session.timeout.ms=8000; allowed: at most that',
    ]);
  });

  it('settings of groups', () => {
    expect(conflict('group.share.delivery.count.limit=10', 'group.share.max.delivery.count.limit=6')).toEqual([
      'group.share.delivery.count.limit=10 is outside of the range for groups; allowed: an integer from 2 to 6',
    ]);
    expect(
      conflict('group.consumer.heartbeat.interval.ms=45000', 'group.consumer.max.heartbeat.interval.ms=45000'),
    ).toEqual([
      'group.consumer.session.timeout.ms=45000 is not longer than group.consumer.heartbeat.interval.ms=45000; allowed: more than that',
    ]);
  });

  it('messages, requests and memory', () => {
    // A batch that is larger than a segment has a segment of its own.
    expect(resolveConfig([assignmentsLayer(['log.segment.bytes=1048576'])]).config.logSegmentBytes).toBe(1_048_576);
    expect(conflict('socket.request.max.bytes=1048588')).toEqual([
      'message.max.bytes=1048588 does not fit into a request of socket.request.max.bytes=1048588; allowed: less than that',
    ]);
    expect(conflict('memory.max.inflight.bytes=1048576')).toEqual([
      'socket.request.max.bytes=104857600 is above memory.max.inflight.bytes=1048576; allowed: at most that',
    ]);
    expect(conflict('memory.max.buffered.bytes=1048576')).toEqual([
      'socket.request.max.bytes=104857600 is above memory.max.buffered.bytes=1048576; allowed: at most that',
    ]);
  });

  it('replicas', () => {
    expect(conflict('min.insync.replicas=2')).toEqual([
      'min.insync.replicas=2 is above default.replication.factor=1; allowed: at most that',
    ]);
  });

  it('listeners on one port, unless the port is free to choose', () => {
    expect(conflict('admin.listen=127.0.0.1:9092')[0]).toContain('are the same');
    expect(
      resolveConfig([assignmentsLayer(['admin.listen=127.0.0.1:0', 'kafka.listen=127.0.0.1:0'])]).config,
    ).toBeDefined();
  });

  it('listeners that other machines can reach, unless that is said to be meant', () => {
    for (const address of ['0.0.0.0:9092', '[::]:9092', '192.168.1.4:9092', 'broker.example:9092', '128.0.0.1:9092']) {
      expect(conflict(`kafka.listen=${address}`)[0]).toContain('listen.insecure=true');
      expect(conflict(`admin.listen=${address}`, 'kafka.listen=127.0.0.1:1')[0]).toContain(`admin.listen=${address}`);
      const { config } = resolveConfig([assignmentsLayer([`kafka.listen=${address}`, 'listen.insecure=true'])]);
      expect(config.listenInsecure).toBe(true);
    }
    for (const address of ['localhost:9092', '127.1.2.3:9092', '[::1]:9092', '[::ffff:127.0.0.1]:9092']) {
      expect(resolveConfig([assignmentsLayer([`kafka.listen=${address}`])]).entries).toHaveLength(configKeys.length);
    }
  });
});

describe('joining', () => {
  const joining = (...assignments: readonly string[]): ConfigLayer =>
    assignmentsLayer(['join=10.0.0.1:9093', 'listen.insecure=true', ...assignments]);

  it('listens for the others beside the listener of clients, unless told otherwise', () => {
    const { config } = resolveConfig([joining('kafka.listen=10.0.0.4:9092')]);
    expect([peerListenOf(config), peerAdvertiseOf(config)]).toEqual([
      { host: '10.0.0.4', port: 9093 },
      { host: '10.0.0.4', port: 9093 },
    ]);
    const { config: mapped } = resolveConfig([joining('peer.listen=0.0.0.0:7000', 'peer.advertise=b:7001')]);
    expect([peerListenOf(mapped)?.port, peerAdvertiseOf(mapped)]).toEqual([7000, { host: 'b', port: 7001 }]);
  });

  it('is not beginning, and needs an address that others can connect to', () => {
    expect(problemsOf([joining('peers=1@10.0.0.1:9093')])).toEqual([
      'peers starts a new cluster, and join=10.0.0.1:9093 joins an existing one; allowed: one of the two',
    ]);
    expect(problemsOf([joining('peer.listen=0.0.0.0:9093')])).toEqual([
      'the address for other brokers, 0.0.0.0:9093, stands for every address of this machine; allowed: peer.advertise=HOST:PORT with an address that they can use',
    ]);
  });
});

describe('addresses that stand for every address of a machine', () => {
  const open = (...assignments: readonly string[]): ConfigLayer =>
    assignmentsLayer(['listen.insecure=true', ...assignments]);
  const peers = 'peers=1@a:9093,2@b:9093,3@c:9093';

  it.each(['0.0.0.0:9092', '[::]:9092', '[::0]:9092', '[::ffff:0.0.0.0]:9092', '0:9092'])(
    'are refused for clients of a cluster, and the key to set is named: %s',
    (address) => {
      for (const cluster of [peers, 'join=a:9093']) {
        expect(problemsOf([open(cluster, `kafka.listen=${address}`, 'peer.advertise=b:9093')])).toEqual([
          expect.stringMatching(
            /^kafka\.listen=.* allowed: kafka\.advertise=HOST:PORT with an address that clients can use$/,
          ),
        ]);
        const told = ['kafka.advertise=broker-1.example:9092', 'peer.advertise=b:9093'];
        expect(resolveConfig([open(cluster, `kafka.listen=${address}`, ...told)]).config).toBeDefined();
        expect(problemsOf([open(cluster, `kafka.advertise=${address}`)])[0]).toMatch(/^kafka\.advertise=/);
      }
      expect(resolveConfig([open(`kafka.listen=${address}`)]).config).toBeDefined();
    },
  );

  it('are refused for other brokers', () => {
    expect(problemsOf([open('peers=1@0.0.0.0:9093,2@b:9093')])[0]).toMatch(/^peers has 1@0\.0\.0\.0:9093, to which/);
    expect(problemsOf([open(peers, 'peer.advertise=0.0.0.0:9093')])[0]).toMatch(/allowed: peer\.advertise=HOST:PORT/);
    expect(resolveConfig([open(peers, 'peer.listen=0.0.0.0:9093')]).config).toBeDefined();
  });
});

describe('the file', () => {
  it('may hold lists as lists', () => {
    const { config } = resolveConfig([fileLayer('f.json', '{"log.cleanup.policy": ["delete", "compact", "delete"]}')]);
    expect(config.logCleanupPolicy).toEqual(['compact', 'delete']);
  });

  it('refuses values of other types', () => {
    for (const value of ['null', '1.5', '[]', '{}', '"1e3"', '" 1"']) {
      expect(problemsOf([fileLayer('f.json', `{"node.id": ${value}}`)])).toHaveLength(1);
    }
  });
});

describe('--set', () => {
  it('needs a key and a value', () => {
    expect(() => assignmentsLayer(['node.id'])).toThrow('--set "node.id" has no value; allowed: key=value');
    expect(assignmentsLayer(['data.dir=a=b']).values).toEqual({ 'data.dir': 'a=b' });
  });
});

it("takes the names of Kafka's classes with their packages, from every source", () => {
  const selector = 'org.apache.kafka.common.replica.RackAwareReplicaSelector';
  const { config } = resolveConfig([{ kind: 'set', values: { 'replica.selector.class': selector } }]);
  expect(config.replicaSelectorClass).toBe('RackAwareReplicaSelector');
});

it.each([
  's3://bucket?endpoint=http://user:hunter2@127.0.0.1',
  's3://bucket?endpoint=http%3A%2F%2Fuser%3Ahunter2%40127.0.0.1',
  's3://user:hunter2/x@bucket/main',
])('refuses the backup location %s without showing its secret', (location) => {
  const resolve = () => resolveConfig([assignmentsLayer([`backup.location=${location}`])]);
  expect(resolve).toThrow('without credentials');
  expect(resolve).not.toThrow('hunter2');
});

it.each([
  's3://bucket/team@site?endpoint=http://127.0.0.1:9000',
  'file:/mnt/a@b',
  'file:/mnt/my backup',
  'file:C:\\my backup',
])('accepts the backup location %s', (location) => {
  expect(resolveConfig([assignmentsLayer([`backup.location=${location}`])]).config.backupLocation).toBe(location);
});

it('reports --set __proto__ as an unknown key', () => {
  expect(() => resolveConfig([assignmentsLayer(['__proto__=1'])])).toThrow('__proto__');
});

describe('a value of the wrong type from a program', () => {
  it('is parsed if it is the text of the setting', () => {
    const { kafkaAdvertise } = makeBrokerConfig({ kafkaAdvertise: 'localhost:9094' } as object, developerPreset);
    expect(kafkaAdvertise).toEqual({ host: 'localhost', port: 9094 });
  });

  it.each(['HOST:PORT', 9094, {}])('is otherwise refused by name: %j', (kafkaAdvertise) => {
    expect(() => makeBrokerConfig({ kafkaAdvertise } as object, developerPreset)).toThrow('kafka.advertise is');
  });
});
