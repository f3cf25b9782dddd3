import type { exportUsers } from '@streambus/broker-api';
import { errorCode, type RequestOf, type ResponseInputOf } from '@streambus/kafka';
import { type Authorizer, clusterResource, createAuthorizer } from '@streambus/security';
import type { ApiCall, ServiceContext } from '@streambus/service';
import { principalsIn, superUsersOf } from '@streambus/settings';
import { auditedExports } from './audited-exports.ts';

const maxUsers = 5000;
/** A mirror asks every few seconds, so an export that a client repeats is audited once in this time. */
const auditEveryMs = 3_600_000;
const maxAudited = 1000;
const audited = new WeakMap<ServiceContext, { readonly sinceMs: number; readonly keys: Set<string> }>();
const strictAuthorizers = new WeakMap<ServiceContext, Authorizer>();
const warned = new WeakSet<ServiceContext>();

/**
 * Returns credentials to another cluster's mirror. They allow guessing passwords offline, so the permission must come
 * from an ACL or `super.users`: neither `allow.everyone.if.no.acl.found` nor the lack of an authorizer grants it.
 * ClusterAction alone is not enough, because operators grant it for other purposes. The user must also be in
 * `scram.export.users`, or have Alter on the cluster, with which it could set every password.
 */
export function respondWithUsers(
  { after }: RequestOf<typeof exportUsers>,
  { allows, client, context }: ApiCall<unknown>,
): ResponseInputOf<typeof exportUsers> {
  const { store, config, logger } = context;
  const strict =
    strictAuthorizers.get(context) ??
    createAuthorizer({
      rules: () => store.state.accessRules,
      superUsers: superUsersOf(config),
      allowsWithoutRule: false,
    });
  strictAuthorizers.set(context, strict);
  const has = (operation: 'clusterAction' | 'alter'): boolean =>
    allows(operation, 'cluster', clusterResource) && strict.allows(client, operation, 'cluster', clusterResource);
  const denied = { errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED'), credentials: [] };
  const [hasClusterAction, isAdministrator] = [has('clusterAction'), has('alter')];
  if (!hasClusterAction) return denied;
  const principal = `${client.principal.type}:${client.principal.name}`;
  if (!principalsIn(config.scramExportUsers).includes(principal) && !isAdministrator) {
    // The response has no message, and an older mirror asks only for ClusterAction.
    if (!warned.has(context))
      logger.warn(
        { code: 'SB_USERS_NOT_EXPORTED', principal },
        'a mirror may not copy users: add its user to scram.export.users',
      );
    warned.add(context);
    return denied;
  }
  const users = [...store.state.scramCredentials].filter(([user]) => user > after).slice(0, maxUsers);
  const credentials = users.flatMap(([user, own]) => own.map((one) => ({ isOutdated: false, ...one, user })));
  const response = { errorCode: errorCode('NONE'), credentials };
  const fields = { users: users.length, first: users[0]?.[0], last: users.at(-1)?.[0] };
  if (users.length > 0 && isNewExport(context, JSON.stringify([principal, client.remoteAddress.host, fields])))
    auditedExports.set(response, [{ fields, errorCode: response.errorCode }]);
  return response;
}

function isNewExport(context: ServiceContext, key: string): boolean {
  const nowMs = context.clock.monotonicMs();
  let recent = audited.get(context);
  if (recent === undefined || nowMs - recent.sinceMs >= auditEveryMs || recent.keys.size >= maxAudited)
    recent = { sinceMs: nowMs, keys: new Set() };
  audited.set(context, recent);
  const isNew = !recent.keys.has(key);
  recent.keys.add(key);
  return isNew;
}
