/**
 * The directories of the product, lowest first. A package may depend on packages of its own directory and of lower
 * ones, except that a service never depends on another service. Packages in `internal/` need no entry in this file.
 */
export const tiers: readonly string[] = [
  'packages/',
  'internal/kernel/',
  'internal/services/',
  'internal/tools/',
  'apps/',
];

/** Directories of one package, lowest first. A file never imports from a later directory of its list, or below one. */
export const directoryLayers: readonly (readonly string[])[] = [
  // Sources of records, then everything that calls a handler, then the client's methods that combine both.
  ['packages/client/src/consumer/', 'packages/client/src/handlers/', 'packages/client/src/consuming/'],
];

/** A published package, its layer and the packages that it may depend on. */
export interface PackageLayer {
  readonly name: string;
  /** 0 is the lowest layer. Dependencies point to lower layers. */
  readonly layer: number;
  /** The packages of the product that it may import, depend on and reference. */
  readonly uses: readonly string[];
}

/**
 * The packages in `packages/`, lowest layer first. Users install their dependencies, so a new one needs an entry here.
 * Packages of one layer never import each other, not even types: code that needs two of them belongs in a higher layer.
 */
export const publishedLayers: readonly PackageLayer[] = [
  { name: '@streambus/runtime', layer: 0, uses: [] },

  { name: '@streambus/log', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/kafka', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/schemas', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/object-store', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/security', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/transport', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/raft', layer: 1, uses: ['@streambus/runtime'] },
  { name: '@streambus/metadata', layer: 1, uses: ['@streambus/runtime'] },

  { name: '@streambus/codec', layer: 2, uses: ['@streambus/runtime', '@streambus/raft', '@streambus/metadata'] },
  { name: '@streambus/client', layer: 2, uses: ['@streambus/runtime', '@streambus/kafka', '@streambus/security'] },
  { name: '@streambus/server', layer: 2, uses: ['@streambus/runtime', '@streambus/kafka', '@streambus/security'] },

  { name: '@streambus/kafkajs', layer: 3, uses: ['@streambus/runtime', '@streambus/kafka', '@streambus/client'] },
  { name: '@streambus/outbox', layer: 3, uses: ['@streambus/runtime', '@streambus/client'] },
  {
    name: '@streambus/raft-node',
    layer: 3,
    uses: ['@streambus/runtime', '@streambus/log', '@streambus/transport', '@streambus/raft', '@streambus/codec'],
  },

  { name: '@streambus/coordinator', layer: 4, uses: ['@streambus/runtime', '@streambus/kafka'] },
  { name: '@streambus/replication', layer: 4, uses: ['@streambus/runtime', '@streambus/log', '@streambus/kafka'] },
];
