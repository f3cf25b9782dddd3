/** A package, its layer and the packages that it may depend on. */
export interface Room {
  /** The package's name. */
  readonly name: string;
  /** 0 is the lowest product layer; below it are test libraries. Dependencies point to lower layers. */
  readonly layer: number;
  /** The packages of this repository that it may import, depend on and reference; nothing else. */
  readonly uses: readonly string[];
}

const everyPackage = [
  '@streambus/certificates',
  '@streambus/runtime',
  '@streambus/filter',
  '@streambus/log',
  '@streambus/kafka',
  '@streambus/schemas',
  '@streambus/object-store',
  '@streambus/security',
  '@streambus/transport',
  '@streambus/raft',
  '@streambus/metadata',
  '@streambus/codec',
  '@streambus/raft-node',
  '@streambus/coordinator',
  '@streambus/replication',
  '@streambus/settings',
  '@streambus/broker-api',
  '@streambus/server',
  '@streambus/client',
  '@streambus/kafkajs',
  '@streambus/cli',
  '@streambus/console',
  '@streambus/console-page',
  '@streambus/partitions',
  '@streambus/backup',
  '@streambus/registry',
  '@streambus/delays',
  '@streambus/mirror',
  '@streambus/cluster',
  '@streambus/handlers',
] as const;

/**
 * The packages, lowest layer first. A new dependency needs an entry here, and changes the architecture. Packages of one
 * layer never import each other, not even types: code that needs two of them belongs in a higher layer.
 */
export const rooms: readonly Room[] = [
  { name: '@streambus/certificates', layer: -2, uses: [] },

  { name: '@streambus-testing/certificates', layer: -1, uses: ['@streambus/certificates'] },
  { name: '@streambus-testing/histories', layer: -1, uses: [] },
  { name: '@streambus-testing/namespaces', layer: -1, uses: [] },

  { name: '@streambus/runtime', layer: 0, uses: ['@streambus-testing/certificates'] },

  { name: '@streambus/filter', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/log', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/kafka', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/schemas', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/object-store', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/security', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/transport', layer: 1, uses: ['@streambus/runtime', '@streambus-testing/certificates'] },
  { name: '@streambus/raft', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/metadata', layer: 1, uses: ['@streambus/runtime'] },

  { name: '@streambus/codec', layer: 2, uses: ['@streambus/runtime', '@streambus/raft', '@streambus/metadata'] },

  {
    name: '@streambus/settings',
    layer: 2,
    uses: ['@streambus/runtime', '@streambus/kafka', '@streambus/security', '@streambus/metadata'],
  },
  {
    name: '@streambus/broker-api',
    layer: 2,
    uses: ['@streambus/runtime', '@streambus/kafka', '@streambus/transport'],
  },
  { name: '@streambus/client', layer: 2, uses: ['@streambus/runtime', '@streambus/kafka', '@streambus/security'] },
  { name: '@streambus/server', layer: 2, uses: ['@streambus/runtime', '@streambus/kafka', '@streambus/security'] },

  { name: '@streambus/kafkajs', layer: 3, uses: ['@streambus/runtime', '@streambus/kafka', '@streambus/client'] },

  {
    name: '@streambus/raft-node',
    layer: 3,
    uses: [
      '@streambus/runtime',
      '@streambus/log',
      '@streambus/transport',
      '@streambus/raft',
      '@streambus/codec',
      '@streambus-testing/histories',
      '@streambus-testing/namespaces',
    ],
  },

  { name: '@streambus/coordinator', layer: 4, uses: ['@streambus/runtime', '@streambus/kafka'] },
  { name: '@streambus/replication', layer: 4, uses: ['@streambus/runtime', '@streambus/log', '@streambus/kafka'] },

  {
    name: '@streambus/cli',
    layer: 5,
    uses: [
      '@streambus/certificates',
      '@streambus/runtime',
      '@streambus/client',
      '@streambus/filter',
      '@streambus/kafka',
      '@streambus/schemas',
      '@streambus/security',
      '@streambus/metadata',
      '@streambus/settings',
      '@streambus/broker-api',
    ],
  },
  {
    name: '@streambus/console',
    layer: 5,
    uses: [
      '@streambus/runtime',
      '@streambus/filter',
      '@streambus/kafka',
      '@streambus/schemas',
      '@streambus/security',
      '@streambus/broker-api',
    ],
  },
  { name: '@streambus/console-page', layer: 6, uses: ['@streambus/console'] },
  {
    name: '@streambus/partitions',
    layer: 5,
    uses: [
      '@streambus/runtime',
      '@streambus/log',
      '@streambus/kafka',
      '@streambus/metadata',
      '@streambus/settings',
      '@streambus/broker-api',
      '@streambus/replication',
    ],
  },
  { name: '@streambus/registry', layer: 5, uses: ['@streambus/runtime', '@streambus/schemas'] },
  {
    name: '@streambus/backup',
    layer: 5,
    uses: [
      '@streambus/runtime',
      '@streambus/kafka',
      '@streambus/object-store',
      '@streambus/metadata',
      '@streambus/codec',
      '@streambus/log',
      '@streambus/raft-node',
      '@streambus/coordinator',
      '@streambus/replication',
    ],
  },
  {
    name: '@streambus/delays',
    layer: 5,
    uses: [
      '@streambus/runtime',
      '@streambus/kafka',
      '@streambus/metadata',
      '@streambus/broker-api',
      '@streambus/replication',
    ],
  },
  {
    name: '@streambus/mirror',
    layer: 5,
    uses: [
      '@streambus/runtime',
      '@streambus/kafka',
      '@streambus/metadata',
      '@streambus/broker-api',
      '@streambus/client',
      '@streambus/replication',
    ],
  },
  {
    name: '@streambus/cluster',
    layer: 5,
    uses: [
      '@streambus/runtime',
      '@streambus/kafka',
      '@streambus/security',
      '@streambus/transport',
      '@streambus/metadata',
      '@streambus/codec',
      '@streambus/settings',
      '@streambus/broker-api',
      '@streambus/server',
      '@streambus/raft-node',
    ],
  },

  {
    name: '@streambus/handlers',
    layer: 6,
    uses: [
      '@streambus/runtime',
      '@streambus/kafka',
      '@streambus/schemas',
      '@streambus/security',
      '@streambus/metadata',
      '@streambus/settings',
      '@streambus/broker-api',
      '@streambus/server',
      '@streambus/raft-node',
      '@streambus/coordinator',
      '@streambus/replication',
      '@streambus/partitions',
      '@streambus/delays',
      '@streambus/mirror',
      '@streambus/cluster',
    ],
  },

  { name: 'streambus', layer: 7, uses: everyPackage },

  {
    name: '@streambus-examples/replicated-kv',
    layer: 4,
    uses: ['@streambus/runtime', '@streambus/transport', '@streambus/raft-node'],
  },

  { name: '@streambus-examples/application-tests', layer: 8, uses: ['streambus'] },
  {
    name: '@streambus-examples/client',
    layer: 9,
    uses: ['@streambus/client', 'streambus', '@streambus-testing/harness'],
  },

  { name: '@streambus-testing/house', layer: 8, uses: [] },
  {
    name: '@streambus-testing/compliance',
    layer: 8,
    uses: ['@streambus/runtime', '@streambus-testing/certificates'],
  },
  { name: '@streambus-testing/harness', layer: 8, uses: [...everyPackage, 'streambus'] },

  {
    name: '@streambus-testing/conformance',
    layer: 9,
    uses: [...everyPackage, 'streambus', '@streambus-testing/harness'],
  },
  { name: '@streambus-testing/cluster', layer: 9, uses: [...everyPackage, '@streambus-testing/harness'] },
  {
    name: '@streambus-testing/chaos',
    layer: 10,
    uses: [
      ...everyPackage,
      '@streambus-testing/certificates',
      '@streambus-testing/ecosystem',
      '@streambus-testing/harness',
      '@streambus-testing/histories',
      '@streambus-testing/namespaces',
    ],
  },
  {
    name: '@streambus-testing/clients',
    layer: 9,
    uses: [...everyPackage, 'streambus', '@streambus-testing/certificates', '@streambus-testing/harness'],
  },
  { name: '@streambus-testing/installation', layer: 9, uses: ['streambus', '@streambus-testing/harness'] },
  {
    name: '@streambus-testing/deployment',
    layer: 9,
    uses: ['streambus', '@streambus/settings', '@streambus-testing/harness'],
  },
  {
    name: '@streambus-testing/console',
    layer: 9,
    uses: ['streambus', '@streambus/kafka', '@streambus-testing/harness'],
  },
  {
    name: '@streambus-testing/ecosystem',
    layer: 9,
    uses: [
      'streambus',
      '@streambus/client',
      '@streambus/kafka',
      '@streambus/kafkajs',
      '@streambus/runtime',
      '@streambus-testing/harness',
    ],
  },
  { name: '@streambus-testing/surface', layer: 9, uses: ['streambus', '@streambus-testing/harness'] },
  { name: '@streambus-testing/fuzz', layer: 9, uses: [...everyPackage, 'streambus', '@streambus-testing/harness'] },
  {
    name: '@streambus-testing/bench',
    layer: 10,
    uses: [
      ...everyPackage,
      'streambus',
      '@streambus-testing/harness',
      '@streambus-testing/cluster',
      '@streambus-testing/ecosystem',
      '@streambus-testing/certificates',
    ],
  },
  {
    name: '@streambus-testing/simulator',
    layer: 9,
    uses: [
      ...everyPackage,
      'streambus',
      '@streambus-testing/compliance',
      '@streambus-testing/harness',
      '@streambus-testing/histories',
    ],
  },
];
