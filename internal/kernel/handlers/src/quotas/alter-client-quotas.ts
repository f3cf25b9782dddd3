import {
  type AlterClientQuotasRequest,
  type AlterClientQuotasResponseInput,
  apis,
  type ErrorName,
  errorCode,
} from '@streambus/kafka';
import { applyCommand, type ClientQuotaChange, MetadataError } from '@streambus/metadata';
import { mapInTurns, reportIfProgrammingError, toError } from '@streambus/runtime';
import {
  canonicalAddress,
  entityProblem,
  type QuotaEntity,
  quotaNameProblem,
  quotaValueProblem,
} from '@streambus/security';
import type { Handler } from '@streambus/server';
import { clusterRefusal } from '../responses/cluster-refusal.ts';
import { metadataErrorName } from '../responses/metadata-errors.ts';
import type { BrokerServices } from '../services/services.ts';
import { entityOf, partsOf } from './quota-entities.ts';

type Services = Pick<BrokerServices, 'authorizer' | 'clock' | 'logger' | 'store'>;
type Requested = AlterClientQuotasRequest['entries'][number];
type Altered = AlterClientQuotasResponseInput['entries'][number];

/** Limit on changes per metadata command. */
const changesPerCommand = 1_000;

/** An entry of the request, with its changes or the reason why they are refused. */
interface Alteration {
  readonly requested: Requested;
  readonly changes: readonly ClientQuotaChange[];
  readonly problem: string | undefined;
}

/** Sets and removes quotas. The changes of one entity are made together or not at all. */
export function alterClientQuotasHandler(services: Services): Handler<typeof apis.alterClientQuotas> {
  return {
    api: apis.alterClientQuotas,
    async handle({ entries, validateOnly }, context) {
      const refusal = clusterRefusal(services, context, 'alterConfigs');
      if (refusal !== undefined)
        return { throttleTimeMs: 0, entries: entries.map((entry) => ({ ...refusal, entity: responseEntity(entry) })) };
      const alterations = await mapInTurns(services.clock, entries, alterationOf);
      const responses: Altered[] = [];
      for (const group of groupsOf(withoutRepeated(alterations))) {
        responses.push(...(await alter(services, group, validateOnly)));
      }
      return { throttleTimeMs: 0, entries: responses };
    },
  };
}

function alterationOf(requested: Requested): Alteration {
  const entity = entityOf(requested.entity);
  if (typeof entity === 'string') return { requested, changes: [], problem: entity };
  const problem = entityProblem(entity) ?? changesProblem(entity, requested);
  if (problem !== undefined) return { requested, changes: [], problem };
  const { ip } = entity;
  const stored = typeof ip === 'string' ? { ip: canonicalAddress(ip) ?? ip } : entity;
  const changes = requested.ops.map(({ key, value, remove }) => ({
    entity: stored,
    key,
    value: remove ? null : value,
  }));
  return { requested, changes, problem };
}

function changesProblem(entity: QuotaEntity, { ops }: Requested): string | undefined {
  if (ops.length > changesPerCommand)
    return `the entity has ${ops.length} changes; at most ${changesPerCommand} are allowed`;
  const seen = new Set<string>();
  for (const { key, value, remove } of ops) {
    if (seen.size === seen.add(key).size) return `quota ${JSON.stringify(key.slice(0, 100))} is named twice`;
    // Removing an unknown quota has no effect.
    const problem = remove ? undefined : (quotaNameProblem(entity, key) ?? quotaValueProblem(key, value));
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** An entity that is named twice is refused, with a single entry in the response. */
function withoutRepeated(alterations: readonly Alteration[]): Alteration[] {
  const byEntity = new Map<string, Alteration>();
  for (const alteration of alterations) {
    const { requested, changes } = alteration;
    const entity = entityOf(requested.entity);
    const key = JSON.stringify(typeof entity === 'string' ? requested.entity : partsOf(changes[0]?.entity ?? entity));
    const isRepeated = byEntity.has(key);
    const problem = 'the request names the entity twice';
    byEntity.set(key, isRepeated ? { requested, changes: [], problem } : alteration);
  }
  return [...byEntity.values()];
}

/** Divides alterations into groups that fit into one command. */
function* groupsOf(alterations: readonly Alteration[]): Generator<Alteration[]> {
  let group: Alteration[] = [];
  let count = 0;
  for (const alteration of alterations) {
    if (count + alteration.changes.length > changesPerCommand) {
      yield group;
      group = [];
      count = 0;
    }
    group.push(alteration);
    count += alteration.changes.length;
  }
  yield group;
}

async function alter(services: Services, group: readonly Alteration[], validateOnly: boolean): Promise<Altered[]> {
  const failure = await submit(
    services,
    group.flatMap(({ changes }) => changes),
    validateOnly,
  );
  return group.map(({ requested, changes, problem }) => {
    if (problem !== undefined) return altered(requested, 'INVALID_REQUEST', problem);
    if (failure === undefined || changes.length === 0) return altered(requested, 'NONE', null);
    return altered(requested, metadataErrorName(failure), failure.message);
  });
}

/** @returns the reason if the changes are refused */
async function submit(
  { store, logger }: Services,
  changes: readonly ClientQuotaChange[],
  validateOnly: boolean,
): Promise<Error | undefined> {
  if (changes.length === 0) return undefined;
  const command = { kind: 'configureClientQuotas', changes } as const;
  try {
    const response = validateOnly ? applyCommand(store.state, command).answer : await store.submit(command);
    if (response.status === 'applied') return undefined;
    return new MetadataError(response.refusal.code, response.refusal.message);
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    const error = toError(thrown);
    if (!(error instanceof MetadataError)) logger.error({ err: error }, 'changing settings failed');
    return error;
  }
}

function altered(requested: Requested, error: ErrorName, errorMessage: string | null): Altered {
  return { errorCode: errorCode(error), errorMessage, entity: responseEntity(requested) };
}

/** Returns the known components of an entity in Kafka's order. */
function responseEntity({ entity }: Requested): Altered['entity'] {
  const known = entityOf(entity);
  return typeof known === 'string' ? entity : partsOf(known);
}
