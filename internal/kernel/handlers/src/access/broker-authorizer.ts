import { delaysTopicName } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import { type Authorizer, clusterResource, createAuthorizer, openAuthorizer } from '@streambus/security';
import { type BrokerConfig, hasAuthorizer, superUsersOf } from '@streambus/settings';
import type { BrokerServices } from '../services/services.ts';

/** Creates the configured authorizer, which tracks the ACLs in the metadata. */
export function createBrokerAuthorizer(config: BrokerConfig, store: Pick<MetadataStore, 'state'>): Authorizer {
  if (!hasAuthorizer(config)) return openAuthorizer;
  const create = (allowsWithoutRule: boolean): Authorizer =>
    createAuthorizer({ rules: () => store.state.accessRules, superUsers: superUsersOf(config), allowsWithoutRule });
  const authorizer = create(config.allowEveryoneIfNoAclFound);
  /** This authorizer considers only permissions that were granted explicitly. */
  let strict = config.allowEveryoneIfNoAclFound ? undefined : authorizer;
  return {
    isEnabled: true,
    allows(client, operation, resourceType, name) {
      if (!authorizer.allows(client, operation, resourceType, name)) return false;
      if (operation !== 'read' || resourceType !== 'topic' || name !== delaysTopicName) return true;
      // This topic holds records of all other topics, so neither a wildcard nor a missing ACL may grant access.
      strict ??= create(false);
      return strict.allows(client, 'clusterAction', 'cluster', clusterResource);
    },
    allowsAny: (client, operation, resourceType) => authorizer.allowsAny(client, operation, resourceType),
  };
}

/** Warns the operator if stored ACLs have no effect, or if no client has any permission, not even the one to add ACLs. */
export function warnWithoutPermissions({
  authorizer,
  config,
  logger,
  store,
}: Pick<BrokerServices, 'authorizer' | 'config' | 'logger' | 'store'>): void {
  if (!authorizer.isEnabled && store.state.accessRules.size > 0) {
    logger.warn(
      { code: 'SB_ACLS_NOT_ENFORCED', acls: store.state.accessRules.size },
      'the cluster has ACLs, but this broker does not enforce them: set authorizer.class.name=StandardAuthorizer',
    );
  }
  if (!authorizer.isEnabled || config.allowEveryoneIfNoAclFound) return;
  if (superUsersOf(config).size > 0 || store.state.accessRules.size > 0) return;
  logger.warn(
    { code: 'SB_NO_PERMISSIONS' },
    'all requests are denied, because there are no ACLs and no super users: set admin.user or super.users',
  );
}
