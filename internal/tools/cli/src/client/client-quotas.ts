import { apis } from '@streambus/kafka';
import { CliError } from '../base/errors.ts';
import { errorNameOf } from './error-name.ts';
import type { CallBroker } from './protocol-call.ts';

/** The quotas by Kafka's names, with their units. */
export const quotaKeys = {
  producer_byte_rate: 'bytes per second that clients produce, for each broker',
  consumer_byte_rate: 'bytes per second that clients fetch, for each broker',
  request_percentage: 'CPU time for requests, in percent of each broker',
  controller_mutation_rate: 'partitions created or deleted per second',
  connection_creation_rate: 'new connections per second from an IP address, for each broker',
} as const;

/** One of {@link quotaKeys}. */
export type QuotaKey = keyof typeof quotaKeys;

/** The clients that share a quota: a name, or null for each that has no quota of its own. */
export interface QuotaEntity {
  readonly user?: string | null;
  readonly clientId?: string | null;
  readonly ip?: string | null;
}

/** Quotas of an entity. */
export interface Quota extends QuotaEntity {
  readonly values: Readonly<Partial<Record<QuotaKey, number>>>;
}

/** The protocol's names. */
const entityTypes = { user: 'user', clientId: 'client-id', ip: 'ip' } as const;
const fields = Object.keys(entityTypes) as readonly (keyof typeof entityTypes)[];
const matchTypes = { exact: 0, default: 1 } as const;

/** Brokers have it since Kafka 2.6. */
const version = 0;

/** Lists the quotas of entities that contain `entity`; an empty one selects all. */
export async function listQuotas(call: CallBroker, entity: QuotaEntity): Promise<readonly Quota[]> {
  const components = toParts(entity).map(({ entityType, entityName: match }) => ({
    entityType,
    match,
    matchType: match === null ? matchTypes.default : matchTypes.exact,
  }));
  const { entries } = await call(apis.describeClientQuotas, { components, strict: false }, version);
  const quotas = (entries ?? []).map(({ entity: parts, values }): Quota => {
    const named = fields.flatMap((field) => {
      const part = parts.find(({ entityType }) => entityType === entityTypes[field]);
      return part === undefined ? [] : [[field, part.entityName] as const];
    });
    return { ...Object.fromEntries(named), values: Object.fromEntries(values.map(({ key, value }) => [key, value])) };
  });
  return quotas.toSorted((one, other) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1));
}

/** Changes quotas of one entity; undefined removes a quota. @throws CliError with the broker's reason */
export async function changeQuotas(
  call: CallBroker,
  entity: QuotaEntity,
  changes: readonly (readonly [QuotaKey, number | undefined])[],
): Promise<void> {
  const ops = changes.map(([key, value]) => ({ key, value: value ?? 0, remove: value === undefined }));
  const request = { entries: [{ entity: toParts(entity), ops }], validateOnly: false };
  const { entries } = await call(apis.alterClientQuotas, request, version);
  const refused = entries.find(({ errorCode }) => errorCode !== 0);
  if (refused === undefined) return;
  const { errorCode, errorMessage } = refused;
  const reason = errorMessage ?? errorNameOf(errorCode);
  throw new CliError('CLI_FAILED', `cannot change quotas: ${reason}`);
}

function toParts(entity: QuotaEntity): readonly { readonly entityType: string; readonly entityName: string | null }[] {
  return fields.flatMap((field) => {
    const entityName = entity[field];
    return entityName === undefined ? [] : [{ entityType: entityTypes[field], entityName }];
  });
}
