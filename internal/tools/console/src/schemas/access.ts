import { z } from 'zod';

export const userList = z.object({
  users: z.array(
    z.object({
      user: z.string(),
      mechanisms: z.array(z.string()).describe('SASL mechanisms for which a password is stored'),
    }),
  ),
});
export type UserList = z.infer<typeof userList>;

export const newPassword = z.strictObject({ password: z.string().min(1).max(1000) });

/** Also describes the parameters that identify an ACL. */
export const accessRule = z.strictObject({
  principal: z
    .string()
    .regex(/^[^:]+:/, 'allowed: TYPE:NAME, such as User:alice')
    .describe('such as `User:alice`; `User:*` is every user'),
  permission: z.enum(['allow', 'deny']).default('allow').describe('deny takes precedence over allow'),
  operation: z.enum([
    ...(['all', 'read', 'write', 'create', 'delete', 'alter', 'describe', 'clusterAction', 'describeConfigs'] as const),
    ...(['alterConfigs', 'idempotentWrite', 'createTokens', 'describeTokens', 'twoPhaseCommit'] as const),
  ]),
  resourceType: z.enum([
    ...(['topic', 'group', 'cluster', 'transactionalId', 'delegationToken', 'user', 'subject', 'registry'] as const),
  ]),
  resourceName: z
    .string()
    .min(1)
    .describe(
      '`*`: every resource of the type; for the cluster `kafka-cluster`, for the schema registry itself `schema-registry`',
    ),
  pattern: z
    .enum(['literal', 'prefixed'])
    .default('literal')
    .describe('`prefixed`: every resource whose name has this prefix'),
  host: z.string().min(1).default('*').describe('address of the client; `*`: any'),
});
export type AccessRule = z.infer<typeof accessRule>;

export const accessRuleQuery = z.strictObject({
  principal: z.string().optional().describe('only ACLs for this principal'),
  resourceType: accessRule.shape.resourceType.optional().describe('only ACLs for resources of this type'),
  resourceName: z.string().optional().describe('only ACLs that name this resource'),
});

export const accessRuleList = z.object({ rules: z.array(accessRule) });
export type AccessRuleList = z.infer<typeof accessRuleList>;

const quotaEntity = {
  user: z.string().nullable().optional().describe('name of a user; null: every user without a quota of its own'),
  clientId: z.string().nullable().optional().describe('a client id; null: every other client id'),
  ip: z.string().nullable().optional().describe('an address; null: every other address'),
};

export const quota = z.object({
  ...quotaEntity,
  values: z
    .record(z.string(), z.number())
    .describe(
      'by name: `producer_byte_rate`, `consumer_byte_rate`, `request_percentage`, `controller_mutation_rate`, `connection_creation_rate`',
    ),
});
export type Quota = z.infer<typeof quota>;

export const quotaList = z.object({ quotas: z.array(quota) });
export type QuotaList = z.infer<typeof quotaList>;

export const quotaChange = z.strictObject({
  ...quotaEntity,
  values: z.record(z.string(), z.number().nullable()).describe('new values by name; null removes one'),
});
export type QuotaChange = z.infer<typeof quotaChange>;
