import {
  type Broker,
  createStateBuilder,
  type MetadataState,
  metadataLevel,
  type Partition,
  type SecurityState,
  type SortedMap,
  type Topic,
} from '@streambus/metadata';
import { joinBytes } from '@streambus/runtime';
import { count, int32, int32s } from './fields.ts';
import { metadata as wire } from './generated/metadata.js';
import {
  brokerStatuses,
  configsToWire,
  demotionToWire,
  endpointToWire,
  featureToWire,
  lostRecords,
  resourceConfigsToWire,
} from './metadata-fields.ts';
import { formatOfLevel, MetadataStateDecoder } from './metadata-state-decoder.ts';
import { quotaToWire, ruleToWire, tokenToWire, userToWire } from './security-fields.ts';
import { toBytes } from './wire.ts';

// Limits the time to encode a piece, which blocks the event loop.
const maxPartitionsPerPiece = 1000;
const maxEntriesPerPiece = 500;
/** Below it, the bytes stay equal to those of earlier versions. */
const marksEndFromLevel = 20;

/** Encodes a whole state. Equal states have equal bytes. @throws CodecError `CODEC_NOT_ENCODABLE` */
export function encodeMetadataState(state: MetadataState): Uint8Array {
  return joinBytes([...encodeMetadataStatePieces(state)]);
}

/**
 * Encodes a state in pieces, so that it is never in memory as a whole and the event loop is not blocked for long.
 * Together they have the bytes of {@link encodeMetadataState}. The state is immutable, so the pieces may be read while
 * later commands are applied.
 */
export function* encodeMetadataStatePieces(state: MetadataState): Generator<Uint8Array, undefined, undefined> {
  const marksEnd = metadataLevel(state) >= marksEndFromLevel;
  const head = encodeHead(state);
  // The format stays first. The head repeats it, and has no mark, because it is hashed.
  const format = formatOfLevel(metadataLevel(state));
  yield marksEnd ? joinBytes([toBytes(wire.State, { format, isBegun: true }), head]) : head;
  for (const part of securityParts(state)) yield* part.encode();
  for (const broker of state.brokers.values()) yield encodeBroker(broker);
  for (const topic of state.topics.values()) yield* encodeTopicPieces(topic);
  if (marksEnd) yield toBytes(wire.State, { isEnded: true });
}

/** Encodes the general part of a state. */
export function encodeHead(state: MetadataState): Uint8Array {
  return toBytes(wire.State, {
    format: formatOfLevel(metadataLevel(state)),
    version: count(state.version, 'metadata version'),
    nextProducerId: count(state.nextProducerId, 'next producer id'),
    featureLevels: Array.from(state.featureLevels, ([name, level]) => ({ name, level: int32(level, 'level') })),
    clusterConfigs: configsToWire(state.clusterConfigs),
    resourceConfigs: resourceConfigsToWire(state.resourceConfigs),
  });
}

/** The entries of one kind, such as all ACLs, and how they are encoded. */
interface SecurityPart {
  readonly entries: SortedMap<string, unknown>;
  /** Pieces of at most {@link maxEntriesPerPiece} entries. */
  encode(): Iterable<Uint8Array>;
}

/** ACLs, credentials, client quotas and delegation tokens, in the order in which they are written. */
export function securityParts(state: SecurityState): readonly SecurityPart[] {
  const { accessRules, scramCredentials, clientQuotas, delegationTokens } = state;
  return [
    {
      entries: accessRules,
      encode: () => inPieces(accessRules.values(), (some) => ({ accessRules: some.map(ruleToWire) })),
    },
    {
      entries: scramCredentials,
      encode: () => inPieces(scramCredentials, (some) => ({ scramCredentials: some.map(userToWire) })),
    },
    {
      entries: clientQuotas,
      encode: () => inPieces(clientQuotas.values(), (some) => ({ clientQuotas: some.map(quotaToWire) })),
    },
    {
      entries: delegationTokens,
      encode: () => inPieces(delegationTokens.values(), (some) => ({ delegationTokens: some.map(tokenToWire) })),
    },
  ];
}

function* inPieces<Entry>(
  entries: Iterable<Entry>,
  toWire: (entries: readonly Entry[]) => wire.State.$Properties,
): Generator<Uint8Array, undefined, undefined> {
  let some: Entry[] = [];
  for (const entry of entries) {
    some.push(entry);
    if (some.length < maxEntriesPerPiece) continue;
    yield toBytes(wire.State, toWire(some));
    some = [];
  }
  if (some.length > 0) yield toBytes(wire.State, toWire(some));
}

export function encodeBroker(broker: Broker): Uint8Array {
  return toBytes(wire.State, { brokers: [brokerToWire(broker)] });
}

/** Encodes a topic, in pieces of at most {@link maxPartitionsPerPiece} partitions. */
export function* encodeTopicPieces(topic: Topic): Generator<Uint8Array, undefined, undefined> {
  const { name, topicId, configs, partitions } = topic;
  for (let from = 0; from < partitions.length; from += maxPartitionsPerPiece) {
    const some = partitions.slice(from, from + maxPartitionsPerPiece).map(partitionToWire);
    const head = from === 0 ? { name, topicId, configs: configsToWire(configs) } : { name };
    yield toBytes(wire.State, { topics: [{ ...head, partitions: some }] });
  }
}

/**
 * Decodes a state, in the present or an older format, and checks its invariants.
 *
 * @throws CodecError
 */
export function decodeMetadataState(bytes: Uint8Array): MetadataState {
  const builder = createStateBuilder();
  const decoder = new MetadataStateDecoder(builder);
  decoder.add(bytes);
  decoder.end();
  return builder.build();
}

function brokerToWire(broker: Broker): wire.Broker.$Properties {
  return {
    brokerId: int32(broker.brokerId, 'broker id'),
    incarnation: broker.incarnation,
    epoch: count(broker.epoch, 'broker epoch'),
    status: brokerStatuses.encode(broker.status),
    endpoints: broker.endpoints.map(endpointToWire),
    rack: broker.rack ?? null,
    supportedFeatures: broker.supportedFeatures.map(featureToWire),
    configs: configsToWire(broker.configs),
    machine: broker.machine === undefined ? null : int32(broker.machine, 'machine'),
    demotion: broker.demotion ? demotionToWire(broker.demotion) : null,
  };
}

function partitionToWire(partition: Partition): wire.Partition.$Properties {
  return {
    replicas: int32s(partition.replicas, 'replica'),
    isr: int32s(partition.isr, 'member of an ISR'),
    leader: partition.leader === undefined ? null : int32(partition.leader, 'leader'),
    leaderEpoch: count(partition.leaderEpoch, 'leader epoch'),
    partitionEpoch: count(partition.partitionEpoch, 'partition epoch'),
    addingReplicas: int32s(partition.addingReplicas, 'added replica'),
    removingReplicas: int32s(partition.removingReplicas, 'removed replica'),
    originalReplicas: int32s(partition.originalReplicas, 'original replica'),
    eligibleReplicas: int32s(partition.eligibleReplicas, 'eligible replica'),
    lostReplicas:
      partition.lostReplicas?.map(({ brokerId, lacks, partitionEpoch }) => ({
        brokerId: int32(brokerId, 'lost replica'),
        lacks: lostRecords.encode(lacks),
        partitionEpoch: count(partitionEpoch, 'partition epoch'),
      })) ?? null,
    uncleanEpoch: partition.uncleanEpoch === undefined ? null : count(partition.uncleanEpoch, 'unclean epoch'),
    startOffset: partition.startOffset === undefined ? null : count(partition.startOffset, 'start offset'),
  };
}
