import { apis, errorByCode, errorCodes, errorNameOf } from '@streambus/kafka';
import { Backoff, delay, warnOnce } from '@streambus/runtime';
import type { BrokerConnection } from '../../connection/broker-connection.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import type { Delivery } from './delivery.ts';
import type { ErrorReports } from './error-reports.ts';
import { ShareError, toShareError } from './share-error.ts';
import type { ShareLink } from './share-link.ts';

const groupResource = 32;
const offsetReset = 'share.auto.offset.reset';
const isolationLevel = 'share.isolation.level';
const deliveryLimit = 'share.delivery.count.limit';
const oldest = 'earliest';
const committed = 'read_committed';
const retryBounds = { minMs: 100, maxMs: 5000 };

/** The `configSource` of a value that was set for the group itself. */
const ownSource = 8;

interface GroupConfig {
  readonly value: string | null;
  readonly configSource: number;
}

/** Where a new group starts, and which records it reads. */
export interface StartSetting {
  /** When to set the group to start at the oldest records. `end` also undoes that setting, which may predate the group. */
  readonly oldest: 'always' | 'unless-set' | 'never' | 'end';
  /** The workaround to suggest to a user who lacks the permission. */
  readonly alternative: string;
  /** Whether to set the group to `read_committed`, unless it has its own isolation level. Default false. */
  readonly isCommittedOnly?: boolean;
}

/** Makes a worker the worker of a queue, whose group needs no settings. */
export interface QueueMembership {
  /** Names a job for the application. */
  idOf(delivery: Delivery): string;
  /** Creates the queue unless it exists. @throws ClientError */
  ensure(): Promise<void> | undefined;
}

export interface PrepareOptions {
  readonly start: StartSetting;
  readonly reports: ErrorReports;
  readonly signal: AbortSignal;
}

export interface PreparedGroup {
  /** The maximum number of deliveries of a record. */
  readonly maxDeliveries: number | undefined;
  readonly startsAtOldest: boolean;
  /** The group's own start and isolation settings by name, as far as they are known. */
  readonly settings: ReadonlyMap<string, string | null>;
  /** Whether the group had another start setting of its own, which a lagging broker still reports. */
  readonly hasReplacedStart: boolean;
}

/**
 * Reads the settings of a group, and changes them where the options say so.
 *
 * @returns the limits of the group; undefined where the user lacks permission to read them
 * @throws ShareError `SHARE_ACCESS_DENIED`, `SHARE_UNSUPPORTED`
 */
export async function prepareGroup(
  link: ShareLink,
  groupId: string,
  { start, reports, signal }: PrepareOptions,
): Promise<PreparedGroup> {
  const backoff = new Backoff(retryBounds, link.ports.random);
  while (!signal.aborted) {
    try {
      const present = await describe(link, groupId);
      const settings = new Map<string, string | null>();
      for (const name of [offsetReset, isolationLevel]) {
        const config = present.get(name);
        if (config?.configSource === ownSource) settings.set(name, config.value);
      }
      // All workers of a group run this, but only the first one needs to change the setting.
      const reset = present.get(offsetReset);
      const value = startToSet(start, reset);
      if (value !== undefined) {
        const advice = `; ${start.alternative}, or let an operator set it and grant DescribeConfigs on the group`;
        await change(link, groupId, { name: offsetReset, value, advice });
        settings.set(offsetReset, value);
      }
      if (start.isCommittedOnly && (await readCommitted(link, groupId, present.get(isolationLevel))))
        settings.set(isolationLevel, committed);
      return {
        maxDeliveries: Number(present.get(deliveryLimit)?.value) || undefined,
        startsAtOldest: (value ?? reset?.value) === oldest,
        settings,
        hasReplacedStart: value !== undefined && reset?.configSource === ownSource,
      };
    } catch (thrown) {
      if (!(thrown instanceof ShareError) || !thrown.retriable) throw thrown;
      reports.failed(thrown);
    }
    await delay(link.ports.clock, backoff.next(), signal).catch(() => {});
  }
  return { maxDeliveries: undefined, startsAtOldest: false, settings: new Map(), hasReplacedStart: false };
}

/** @returns undefined if the group's start setting stays */
function startToSet(start: StartSetting, reset: GroupConfig | undefined): string | undefined {
  if (reset?.value === oldest) return start.oldest === 'end' ? 'latest' : undefined;
  const isWanted = start.oldest === 'always' || (start.oldest === 'unless-set' && reset?.configSource !== ownSource);
  return isWanted ? oldest : undefined;
}

/**
 * Returns the name of a setting for which a broker has another value. A user who may not read the settings finds none.
 *
 * @throws ShareError
 */
export async function findDifference(
  broker: BrokerConnection,
  groupId: string,
  settings: PreparedGroup['settings'],
): Promise<string | undefined> {
  if (settings.size === 0) return undefined;
  const present = await describe(broker, groupId).catch((thrown: unknown) => {
    throw toShareError(thrown);
  });
  for (const [name, value] of settings) if (present.has(name) && present.get(name)?.value !== value) return name;
  return undefined;
}

/** Calls `ensure` until it succeeds, however long the cluster is unreachable. @throws ClientError that is not retriable */
export async function prepareQueue(
  { ports }: ShareLink,
  queue: Pick<QueueMembership, 'ensure'>,
  { reports, signal }: Omit<PrepareOptions, 'start'>,
): Promise<void> {
  const backoff = new Backoff(retryBounds, ports.random);
  while (!signal.aborted) {
    try {
      return await queue.ensure();
    } catch (thrown) {
      if (signal.aborted) return;
      if (!(thrown instanceof ClientError) || !thrown.retriable) throw thrown;
      reports.failed(new ShareError('SHARE_UNREACHABLE', thrown.message, { cause: thrown }));
    }
    await delay(ports.clock, backoff.next(), signal).catch(() => {});
  }
}

/** Returns the settings of the group, or none if the user lacks permission to read them. */
async function describe(broker: Pick<ShareLink, 'call'>, groupId: string): Promise<ReadonlyMap<string, GroupConfig>> {
  const { results } = await broker.call(apis.describeConfigs, {
    resources: [
      {
        resourceType: groupResource,
        resourceName: groupId,
        configurationKeys: [offsetReset, isolationLevel, deliveryLimit],
      },
    ],
  });
  const errorCode = results[0]?.errorCode ?? errorCodes.UNKNOWN_SERVER_ERROR;
  // Taking a transient failure for a group without settings would overwrite those of an operator.
  if (errorByCode(errorCode)?.retriable || errorCode === errorCodes.UNKNOWN_SERVER_ERROR)
    throw new ShareError(
      'SHARE_UNREACHABLE',
      `cannot read the settings of the group ${groupId}: ${errorNameOf(errorCode)}`,
    );
  return new Map(results[0]?.configs.map((config) => [config.name, config]));
}

/** Only the group has an isolation level, so a worker that cannot set it can only warn. @returns whether it set it */
async function readCommitted(link: ShareLink, groupId: string, level: GroupConfig | undefined): Promise<boolean> {
  if (level?.value === committed) return false;
  const warn = (reason: string): false => {
    warnOnce(
      `work may deliver records of open and aborted transactions, because ${reason}; let an operator set ${isolationLevel}=${committed} for the group, or pass uncommitted: true`,
      'SB_READS_UNCOMMITTED',
    );
    return false;
  };
  if (level === undefined) return warn(`it cannot read the settings of the group ${groupId} (DescribeConfigs)`);
  if (level.configSource === ownSource) return warn(`the group ${groupId} is set to ${level.value}`);
  try {
    await change(link, groupId, { name: isolationLevel, value: committed, advice: '' });
    return true;
  } catch (thrown) {
    if (!(thrown instanceof ShareError) || thrown.retriable) throw thrown;
    return warn(thrown.message);
  }
}

/** @param setting - `advice` is appended to the message for a user who lacks the permission */
async function change(
  link: ShareLink,
  groupId: string,
  { name, value, advice }: { readonly name: string; readonly value: string; readonly advice: string },
): Promise<void> {
  const { responses } = await link.call(apis.incrementalAlterConfigs, {
    resources: [
      {
        resourceType: groupResource,
        resourceName: groupId,
        configs: [{ name, configOperation: 0, value }],
      },
    ],
    validateOnly: false,
  });
  const errorCode = responses[0]?.errorCode ?? errorCodes.UNKNOWN_SERVER_ERROR;
  if (errorCode === 0) return;
  const message = `${name} of the group ${groupId} cannot be set to ${value}: ${responses[0]?.errorMessage ?? errorNameOf(errorCode)}`;
  const isDenied =
    errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED || errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED;
  if (isDenied) throw new ShareError('SHARE_ACCESS_DENIED', message + advice);
  const isInvalid =
    errorCode === errorCodes.INVALID_REQUEST ||
    errorCode === errorCodes.INVALID_CONFIG ||
    errorCode === errorCodes.POLICY_VIOLATION;
  throw new ShareError(isInvalid ? 'SHARE_UNSUPPORTED' : 'SHARE_UNREACHABLE', message);
}
