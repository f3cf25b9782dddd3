import {
  type Broker,
  type LostReplica,
  leaderEpoch,
  metadataVersion,
  type Partition,
  partitionEpoch,
  type StateParts,
} from '@streambus/metadata';
import { joinBytes } from '@streambus/runtime';
import { CodecError } from './errors.ts';
import { FieldCutter } from './field-cutter.ts';
import { metadata as wire } from './generated/metadata.js';
import {
  brokerStatuses,
  configsFromWire,
  demotionFromWire,
  endpointFromWire,
  featureFromWire,
  lostRecords,
  resourceConfigsFromWire,
} from './metadata-fields.ts';
import { quotaFromWire, ruleFromWire, tokenFromWire, userFromWire } from './security-fields.ts';
import { fromBytes, inputBytes } from './wire.ts';

const formatWithFencedIsr = 1;
/**
 * The formats of the metadata levels, from level 0. A new level gets a new format, so that versions that do not support
 * the level refuse the state.
 */
const formatsOfLevels = [2, 3, 4, 5, 6, 7, 7, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20] as const;
const latestFormat = Math.max(...formatsOfLevels);

/**
 * The format to write at a metadata level, which all brokers of the cluster can read. All older formats can be read
 * too.
 */
export function formatOfLevel(level: number): number {
  return formatsOfLevels[level] ?? latestFormat;
}

const what = 'metadata state';
const fields = {
  brokers: 6,
  topics: 7,
  resourceConfigs: 8,
  accessRules: 9,
  delegationTokens: 12,
  isBegun: 13,
  isEnded: 14,
} as const;

/** Security entries such as ACLs are passed on in batches of this size, which is faster than one at a time. */
const entriesAtOnce = 500;

/** The part of the state that is being read. The fields are in this order. */
type Stage = 'head' | 'access rules' | 'brokers' | 'topics';

/**
 * Decodes a state from pieces of any size, in the present or an older format. Each broker and each part of a topic is
 * passed on as soon as it is complete, and only incomplete data are kept. So a restore needs little memory beyond the
 * state itself.
 */
export class MetadataStateDecoder {
  readonly #parts: StateParts;
  readonly #cutter = new FieldCutter(what);
  #stage: Stage = 'head';
  /** The fields of the head so far. */
  readonly #head: Uint8Array[] = [];
  /** Security entries that have not been passed on yet. */
  #entries: Uint8Array[] = [];
  #partitionOf: (partition: wire.Partition.$Properties) => Partition = partitionFromWire;
  #topicName: string | undefined;
  #lacksEnd = false;

  /** @param parts - receives the parts, and checks the invariants */
  constructor(parts: StateParts) {
    this.#parts = parts;
  }

  /** Adds the next piece, which may be empty. @throws CodecError for invalid bytes; do not add more then */
  add(piece: Uint8Array): void {
    for (const { number, whole, content } of this.#cutter.add(inputBytes(piece))) {
      if (number === fields.brokers) this.#addBroker(contentOf(number, content));
      else if (number === fields.topics) this.#addTopic(contentOf(number, content));
      else if (number < fields.brokers || number === fields.resourceConfigs) this.#addToHead(number, whole);
      else if (number >= fields.accessRules && number <= fields.delegationTokens) this.#addSecurity(whole);
      else if (number === fields.isBegun || number === fields.isEnded) this.#lacksEnd = number === fields.isBegun;
      // Fields with higher numbers come from a later version, and are optional.
      this.#refuseViolation();
    }
  }

  /** Call this after the last piece. @throws CodecError when the state is incomplete */
  end(): void {
    this.#cutter.end();
    if (this.#lacksEnd) throw new CodecError('CODEC_MALFORMED', 'a metadata state is incomplete: its end is missing');
    if (this.#stage === 'head') this.#endHead();
    this.#fileEntries();
    this.#parts.end();
    this.#refuseViolation();
  }

  #addToHead(number: number, whole: Uint8Array): void {
    if (this.#stage !== 'head') throw misplaced(`field ${number}`, this.#stage);
    this.#head.push(new Uint8Array(whole));
  }

  #endHead(): void {
    fromBytes(what, wire.State, joinBytes(this.#head), ({ format, version, nextProducerId, ...lists }) => {
      if (format < formatWithFencedIsr || format > latestFormat) {
        throw new CodecError(
          'CODEC_FORMAT_UNSUPPORTED',
          `a metadata state has format ${format}; this version reads formats ${formatWithFencedIsr} to ${latestFormat}. ` +
            (format === 0 ? 'It is empty, or no state' : 'A newer version of StreamBus wrote it: start that version'),
        );
      }
      if (format === formatWithFencedIsr) this.#partitionOf = partitionFromFormat1;
      this.#parts.setHead({
        version: metadataVersion(version),
        clusterConfigs: configsFromWire(lists.clusterConfigs),
        resourceConfigs: resourceConfigsFromWire(lists.resourceConfigs),
        featureLevels: new Map(lists.featureLevels.map(({ name, level }) => [name ?? '', level ?? 0])),
        nextProducerId,
      });
    });
    this.#refuseViolation();
  }

  /** ACLs, credentials, quotas and tokens are separate fields. They are collected so that they can be added in bulk. */
  #addSecurity(whole: Uint8Array): void {
    if (this.#stage === 'head') this.#endHead();
    else if (this.#stage !== 'access rules') throw misplaced('an ACL, user, quota or token', this.#stage);
    this.#stage = 'access rules';
    this.#entries.push(new Uint8Array(whole));
    if (this.#entries.length >= entriesAtOnce) this.#fileEntries();
  }

  #fileEntries(): void {
    if (this.#entries.length === 0) return;
    const entries = joinBytes(this.#entries);
    this.#entries = [];
    fromBytes(what, wire.State, entries, ({ accessRules, scramCredentials, clientQuotas, delegationTokens }) =>
      this.#parts.addSecurity({
        accessRules: accessRules.map(ruleFromWire),
        scramCredentials: scramCredentials.map(userFromWire),
        clientQuotas: clientQuotas.map(quotaFromWire),
        delegationTokens: delegationTokens.map(tokenFromWire),
      }),
    );
    this.#refuseViolation();
  }

  #addBroker(content: Uint8Array): void {
    if (this.#stage === 'topics') throw misplaced('a broker', this.#stage);
    if (this.#stage === 'head') this.#endHead();
    this.#fileEntries();
    this.#stage = 'brokers';
    this.#parts.addBroker(fromBytes(what, wire.Broker, content, brokerFromWire));
  }

  #addTopic(content: Uint8Array): void {
    if (this.#stage === 'head') this.#endHead();
    this.#fileEntries();
    this.#stage = 'topics';
    fromBytes(what, wire.Topic, content, ({ name, topicId, configs, partitions }) => {
      // The continuation of a topic has no id.
      if (name !== this.#topicName || topicId !== '') {
        this.#parts.addTopic({ name, topicId, configs: configsFromWire(configs) });
        this.#refuseViolation();
      }
      this.#topicName = name;
      this.#parts.addPartitions(partitions.map(this.#partitionOf));
    });
  }

  #refuseViolation(): void {
    const { violation } = this.#parts;
    if (violation === undefined) return;
    throw new CodecError('CODEC_VALUE_INVALID', `a metadata state breaks invariant ${violation}`);
  }
}

function contentOf(number: number, content: Uint8Array | undefined): Uint8Array {
  if (content !== undefined) return content;
  throw new CodecError('CODEC_MALFORMED', `field ${number} of a metadata state holds no message`);
}

function misplaced(part: string, stage: Stage): CodecError {
  return new CodecError('CODEC_VALUE_INVALID', `a metadata state has ${part} after its ${stage} have begun`);
}

function brokerFromWire(broker: wire.Broker.$Properties): Broker {
  return {
    brokerId: broker.brokerId ?? 0,
    incarnation: broker.incarnation ?? '',
    epoch: metadataVersion(broker.epoch ?? 0),
    status: brokerStatuses.decode(broker.status ?? 0),
    endpoints: broker.endpoints?.map(endpointFromWire) ?? [],
    rack: broker.rack ?? undefined,
    supportedFeatures: broker.supportedFeatures?.map(featureFromWire) ?? [],
    configs: configsFromWire(broker.configs ?? []),
    ...((broker.machine ?? undefined) !== undefined && { machine: broker.machine ?? 0 }),
    ...(broker.demotion && { demotion: demotionFromWire(broker.demotion) }),
  };
}

function partitionFromWire(partition: wire.Partition.$Properties): Partition {
  const replicas = compact(partition.replicas);
  const isr = compact(partition.isr);
  const addingReplicas = compact(partition.addingReplicas);
  const removingReplicas = compact(partition.removingReplicas);
  const originalReplicas = compact(partition.originalReplicas);
  const isOfOlderVersion = originalReplicas.length === 0 && addingReplicas.length + removingReplicas.length > 0;
  return {
    replicas,
    isr: isr.length === replicas.length && isr.every((id, index) => id === replicas[index]) ? replicas : isr,
    eligibleReplicas: compact(partition.eligibleReplicas),
    lostReplicas: partition.lostReplicas?.length ? partition.lostReplicas.map(lostReplicaFromWire) : undefined,
    uncleanEpoch: typeof partition.uncleanEpoch === 'number' ? leaderEpoch(partition.uncleanEpoch) : undefined,
    startOffset: partition.startOffset ?? undefined,
    leader: partition.leader ?? undefined,
    leaderEpoch: leaderEpoch(partition.leaderEpoch ?? 0),
    partitionEpoch: partitionEpoch(partition.partitionEpoch ?? 0),
    addingReplicas,
    removingReplicas,
    originalReplicas: isOfOlderVersion
      ? replicas.filter((brokerId) => !addingReplicas.includes(brokerId))
      : originalReplicas,
  };
}

const noBrokers: readonly number[] = [];

/**
 * Copies a decoded array to its exact size. V8 reserves 17 slots for it, and each of up to a million partitions has
 * five such arrays.
 */
function compact(brokerIds: readonly number[] | null | undefined): readonly number[] {
  return brokerIds?.length ? brokerIds.slice() : noBrokers;
}

function lostReplicaFromWire(lost: wire.LostReplica.$Properties): LostReplica {
  return {
    brokerId: lost.brokerId ?? 0,
    lacks: lostRecords.decode(lost.lacks ?? 0),
    partitionEpoch: partitionEpoch(lost.partitionEpoch ?? 0),
  };
}

/**
 * Format 1 kept the ISR of a partition without a leader. Those replicas are dead and have all acknowledged records:
 * they are called eligible now.
 */
function partitionFromFormat1(wirePartition: wire.Partition.$Properties): Partition {
  const partition = partitionFromWire(wirePartition);
  return partition.leader === undefined ? { ...partition, isr: [], eligibleReplicas: partition.isr } : partition;
}
