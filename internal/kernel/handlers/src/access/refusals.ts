import { type ErrorName, errorCode } from '@streambus/kafka';
import { isUint8Array } from '@streambus/runtime';
import {
  type AccessClient,
  type Authorizer,
  formatPrincipal,
  type Operation,
  type ResourceType,
} from '@streambus/security';
import type { Handler } from '@streambus/server';
import { isLoggedAt, loggerNames } from '@streambus/settings';
import type { BrokerServices } from '../services/services.ts';

/** A permission that a client lacked. */
interface Refusal {
  readonly operation: Operation;
  readonly resourceType: ResourceType;
  readonly resourceName: string;
  readonly error: ErrorName;
}

const errorOf: Readonly<Record<ResourceType, ErrorName>> = {
  topic: 'TOPIC_AUTHORIZATION_FAILED',
  group: 'GROUP_AUTHORIZATION_FAILED',
  cluster: 'CLUSTER_AUTHORIZATION_FAILED',
  transactionalId: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  delegationToken: 'DELEGATION_TOKEN_AUTHORIZATION_FAILED',
  user: 'DELEGATION_TOKEN_AUTHORIZATION_FAILED',
  // No request of the Kafka protocol refers to these resource types.
  subject: 'CLUSTER_AUTHORIZATION_FAILED',
  registry: 'CLUSTER_AUTHORIZATION_FAILED',
};

/** Maximum number of denials remembered per request. Filtering a topic list can produce thousands. */
const maxPerRequest = 100;

/**
 * Remembers which permissions the client of a request lacked, so that the audit log can name them. Handlers also check
 * permissions to filter lists, so a denial counts only if its error is in the response.
 */
export class Refusals implements Authorizer {
  readonly #authorizer: Authorizer;
  readonly #byRequest = new WeakMap<AccessClient, Refusal[]>();

  constructor(authorizer: Authorizer) {
    this.#authorizer = authorizer;
  }

  get isEnabled(): boolean {
    return this.#authorizer.isEnabled;
  }

  allows(client: AccessClient, operation: Operation, resourceType: ResourceType, resourceName: string): boolean {
    if (this.#authorizer.allows(client, operation, resourceType, resourceName)) return true;
    this.#add(client, { operation, resourceType, resourceName, error: errorOf[resourceType] });
    return false;
  }

  allowsAny(client: AccessClient, operation: Operation, resourceType: ResourceType): boolean {
    if (this.#authorizer.allowsAny(client, operation, resourceType)) return true;
    // Kafka checks this where a permission on the cluster would also suffice.
    this.#add(client, { operation, resourceType, resourceName: '*', error: errorOf.cluster });
    return false;
  }

  /** @param response - undefined if no response is sent */
  of(client: AccessClient, response: object | undefined): readonly Refusal[] {
    const refusals = this.#byRequest.get(client);
    if (refusals === undefined) return [];
    const errors = response && errorCodesIn(response);
    return refusals.filter(({ error }) => errors === undefined || errors.has(errorCode(error)));
  }

  #add(client: AccessClient, refusal: Refusal): void {
    const refusals = this.#byRequest.get(client);
    if (refusals === undefined) this.#byRequest.set(client, [refusal]);
    else if (refusals.length < maxPerRequest) refusals.push(refusal);
  }
}

function errorCodesIn(response: object, found = new Set<number>()): ReadonlySet<number> {
  if ('errorCode' in response && typeof response.errorCode === 'number') found.add(response.errorCode);
  for (const value of Object.values(response)) {
    if (!Array.isArray(value)) continue;
    for (const item of value) {
      if (typeof item !== 'object' || item === null || isUint8Array(item)) break;
      errorCodesIn(item, found);
    }
  }
  return found;
}

/** Adds a line to the audit log for each permission that a client lacked. */
export function withRefusals(
  handler: Handler,
  refusals: Refusals,
  { audit, logLevels }: Pick<BrokerServices, 'audit' | 'logLevels'>,
): Handler {
  if (!refusals.isEnabled) return handler;
  return {
    ...handler,
    async handle(request, context) {
      const response = await handler.handle(request, context);
      const refused = refusals.of(context, response);
      if (refused.length === 0 || !isLoggedAt('warn', logLevels.all.get(loggerNames.audit) ?? 'INFO')) return response;
      const { principal, remoteAddress, clientId } = context;
      const who = { user: formatPrincipal(principal), client: `${remoteAddress.host}:${remoteAddress.port}`, clientId };
      for (const { error, ...permission } of refused) {
        audit.warn({ ...who, request: handler.api.name, ...permission, result: error }, 'access refused');
      }
      return response;
    },
  };
}
