/** The resource types that ACLs apply to. */
export type ResourceType =
  'topic' | 'group' | 'cluster' | 'transactionalId' | 'delegationToken' | 'user' | 'subject' | 'registry';

/** An operation that a client performs on a resource. */
export type Operation =
  | 'all'
  | 'read'
  | 'write'
  | 'create'
  | 'delete'
  | 'alter'
  | 'describe'
  | 'clusterAction'
  | 'describeConfigs'
  | 'alterConfigs'
  | 'idempotentWrite'
  | 'createTokens'
  | 'describeTokens'
  | 'twoPhaseCommit';

/** An ACL: allows or denies one operation on a resource to a principal. */
export interface AccessRule {
  readonly resourceType: ResourceType;
  /** `prefixed`: for every resource whose name starts with {@link resourceName}. */
  readonly pattern: 'literal' | 'prefixed';
  /** `*` with the pattern `literal`: every resource of the type. `kafka-cluster` is the cluster. */
  readonly resourceName: string;
  /** Such as `User:alice`; `User:*` matches all users. */
  readonly principal: string;
  /** An IP address, a subnet such as `10.0.0.0/8`, or `*`. */
  readonly host: string;
  readonly operation: Operation;
  readonly permission: 'allow' | 'deny';
}
