import { apis, errorCodes } from '@streambus/kafka';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { requireSuccess } from './results.ts';
import type { AdminTransport } from './transport.ts';

/** The clients that share a quota. Null selects the default quota, for clients without one of their own. */
export interface QuotaEntity {
  readonly user?: string | null | undefined;
  readonly clientId?: string | null | undefined;
  readonly ip?: string | null | undefined;
}

export interface Quota extends QuotaEntity {
  /** By Kafka's names, such as `producer_byte_rate`. */
  readonly values: Readonly<Record<string, number>>;
}

const entityTypes = { user: 'user', clientId: 'client-id', ip: 'ip' } as const;
const fields = Object.keys(entityTypes) as readonly (keyof typeof entityTypes)[];
const matchTypes = { exact: 0, default: 1 } as const;

/** Lists the quotas of the entities that have the fields of `filter`. @throws ClientError */
export async function listQuotas(transport: AdminTransport, filter: QuotaEntity = {}): Promise<readonly Quota[]> {
  const components = encodeEntity(filter).map(({ entityType, entityName: match }) => ({
    entityType,
    match,
    matchType: match === null ? matchTypes.default : matchTypes.exact,
  }));
  const response = await transport.call('any', apis.describeClientQuotas, { components, strict: false });
  requireSuccess(response, 'cannot list quotas');
  const quotas = (response.entries ?? []).map(({ entity, values }): Quota => {
    const names = fields.flatMap((field) => {
      const part = entity.find(({ entityType }) => entityType === entityTypes[field]);
      return part === undefined ? [] : [[field, part.entityName] as const];
    });
    return { ...Object.fromEntries(names), values: Object.fromEntries(values.map(({ key, value }) => [key, value])) };
  });
  return quotas.sort((one, other) => (JSON.stringify(one) < JSON.stringify(other) ? -1 : 1));
}

/** Changes the quotas of one entity. Null or undefined removes a quota. @throws ClientError */
export async function alterQuotas(
  transport: AdminTransport,
  entity: QuotaEntity,
  changes: readonly (readonly [name: string, value: number | null | undefined])[],
): Promise<void> {
  const ops = changes.map(([key, value = null]) => ({ key, value: value ?? 0, remove: value === null }));
  await requireKnownRemovals(
    transport,
    entity,
    ops.filter(({ remove }) => remove).map(({ key }) => key),
  );
  const request = { entries: [{ entity: encodeEntity(entity), ops }], validateOnly: false };
  const { entries } = await transport.call('controller', apis.alterClientQuotas, request);
  requireSuccess(entries[0], 'cannot change quotas');
}

const quotaNames = [
  'producer_byte_rate',
  'consumer_byte_rate',
  'request_percentage',
  'controller_mutation_rate',
  'connection_creation_rate',
];

/** Brokers accept the removal of a quota that does not exist, so a misspelled name would leave the intended one in force. */
async function requireKnownRemovals(
  transport: AdminTransport,
  entity: QuotaEntity,
  names: readonly string[],
): Promise<void> {
  const others = names.filter((name) => !quotaNames.includes(name));
  if (others.length === 0) return;
  // Other brokers may have further quotas.
  const stored = (await listQuotas(transport, entity)).flatMap(({ values }) => Object.keys(values));
  const unknown = others.find((name) => !stored.includes(name));
  if (unknown === undefined) return;
  const reason = `there is no quota ${unknown}; it must be one of ${quotaNames.join(', ')}`;
  throw protocolError('cannot change quotas', errorCodes.INVALID_REQUEST, reason);
}

function encodeEntity(entity: QuotaEntity) {
  return fields.flatMap((field) => {
    const entityName = entity[field];
    return entityName === undefined ? [] : [{ entityType: entityTypes[field], entityName }];
  });
}
