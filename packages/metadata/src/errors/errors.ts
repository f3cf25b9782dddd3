import { StreamBusError, type StreamBusErrorOptions } from '@streambus/runtime';

/**
 * The reasons for which the state machine refuses a command. A refused command changes nothing, and every replica
 * refuses it with the same code and message.
 *
 * - `BROKER_IN_USE`: the broker still has replicas.
 * - `BROKER_STATUS_CONFLICT`: the broker's status does not allow this transition.
 * - `ELECTION_NOT_POSSIBLE`: the requested leader is fenced or not in sync.
 * - `INELIGIBLE_REPLICA`: a broker cannot enter the ISR because it is fenced or draining, or has restarted.
 * - `INVALID_CONFIG`: unknown key, or a value that the key does not allow.
 * - `INVALID_FEATURE`: a feature level that a registered broker does not support, or a broker that does not support a
 *   level in force.
 * - `INVALID_PARTITIONS`: a partition count outside of the range, or not above the current one.
 * - `INVALID_REPLICA_ASSIGNMENT`: an explicit assignment that is empty, repeats a broker, or has no active one.
 * - `INVALID_REPLICATION_FACTOR`: below 1, or above the number of registered brokers, or no broker is active.
 * - `INVALID_REQUEST`: a malformed command, such as an empty batch or a batch in a batch, or the deletion of a
 *   protected topic.
 * - `INVALID_TOPIC_NAME`: not a name that Kafka allows.
 * - `LIMIT_REACHED`: the cluster has as many entries of the kind as it can have.
 * - `NO_REASSIGNMENT_IN_PROGRESS`: there is no reassignment to finish or cancel.
 * - `PRODUCER_IDS_EXHAUSTED`: no block of that size is left below 2^53.
 * - `REASSIGNMENT_IN_PROGRESS`: another reassignment of the partition has to end first.
 * - `REASSIGNMENT_NOT_READY`: an added replica is not in sync, or too few of the remaining ones are.
 * - `STALE_CONFIG`: a setting does not have its expected value.
 * - `STALE_INCARNATION`: a newer process of the broker has registered.
 * - `STALE_LEADER_EPOCH`: the partition has a newer leader epoch.
 * - `STALE_PARTITION_EPOCH`: the partition has changed since it was read.
 * - `TOPIC_EXISTS`: the name or the id is taken.
 * - `UNKNOWN_BROKER`: the broker is not registered.
 * - `UNKNOWN_CREDENTIAL`: the user has no credential for the mechanism.
 * - `UNKNOWN_PARTITION`: the topic does not have the partition.
 * - `UNKNOWN_TOKEN`: the delegation token does not exist.
 * - `UNKNOWN_TOPIC`: the topic does not exist.
 * - `UNKNOWN_TOPIC_ID`: the topic has another id.
 */
export const refusalCodes = [
  'BROKER_IN_USE',
  'BROKER_STATUS_CONFLICT',
  'ELECTION_NOT_POSSIBLE',
  'INELIGIBLE_REPLICA',
  'INVALID_CONFIG',
  'INVALID_FEATURE',
  'INVALID_PARTITIONS',
  'INVALID_REPLICA_ASSIGNMENT',
  'INVALID_REPLICATION_FACTOR',
  'INVALID_REQUEST',
  'INVALID_TOPIC_NAME',
  'LIMIT_REACHED',
  'NO_REASSIGNMENT_IN_PROGRESS',
  'PRODUCER_IDS_EXHAUSTED',
  'REASSIGNMENT_IN_PROGRESS',
  'REASSIGNMENT_NOT_READY',
  'STALE_CONFIG',
  'STALE_INCARNATION',
  'STALE_LEADER_EPOCH',
  'STALE_PARTITION_EPOCH',
  'TOPIC_EXISTS',
  'UNKNOWN_BROKER',
  'UNKNOWN_CREDENTIAL',
  'UNKNOWN_PARTITION',
  'UNKNOWN_TOKEN',
  'UNKNOWN_TOPIC',
  'UNKNOWN_TOPIC_ID',
] as const;

/** One of {@link refusalCodes}. */
export type RefusalCode = (typeof refusalCodes)[number];

const refusals: ReadonlySet<string> = new Set(refusalCodes);

/** Whether a code is one of {@link refusalCodes}, and so from the state machine rather than the store. */
export function isRefusalCode(code: string): code is RefusalCode {
  return refusals.has(code);
}

/**
 * The errors of the store for a command or a read that the state machine has not refused.
 *
 * - `METADATA_CLOSED`: the store is closed. The outcome is unknown if an attempt was in flight.
 * - `METADATA_OPTIONS_INVALID`: an option is outside of its range.
 * - `METADATA_OUTCOME_UNKNOWN`: an attempt may have been applied, and retrying cannot tell, because the session has
 *   expired or the node has failed. The outcome is unknown.
 * - `METADATA_OVERLOADED`: `maxInflightCommands` are in flight and `maxQueuedCommands` are queued. Retriable.
 * - `METADATA_REJECTED`: the proposer refuses the command permanently, for example because it is too large. It was not
 *   applied.
 * - `METADATA_TIMEOUT`: the deadline has passed. Retriable; the outcome is unknown if an attempt can still be
 *   committed.
 * - `METADATA_UNAVAILABLE`: nothing has been committed for a while, so the command was not tried. Retriable.
 */
export const storeErrorCodes = [
  'METADATA_CLOSED',
  'METADATA_OPTIONS_INVALID',
  'METADATA_OUTCOME_UNKNOWN',
  'METADATA_OVERLOADED',
  'METADATA_REJECTED',
  'METADATA_TIMEOUT',
  'METADATA_UNAVAILABLE',
] as const;

/** Every code of a {@link MetadataError}: {@link refusalCodes} and {@link storeErrorCodes}. */
export const metadataErrorCodes: readonly [...typeof refusalCodes, ...typeof storeErrorCodes] = [
  ...refusalCodes,
  ...storeErrorCodes,
];

/** One of {@link metadataErrorCodes}. */
export type MetadataErrorCode = (typeof metadataErrorCodes)[number];

/** A refusal by the state machine, or a failure of the store. */
export class MetadataError extends StreamBusError<MetadataErrorCode> {
  static override readonly classId: string = '@streambus/metadata/MetadataError';
  override readonly name = 'MetadataError';

  constructor(code: MetadataErrorCode, message: string, options: StreamBusErrorOptions = {}) {
    super(code, message, options);
  }
}

/** Quotes untrusted text for a message, and truncates it after 100 characters. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > 100 ? `${text.slice(0, 100)}…` : text);
}
