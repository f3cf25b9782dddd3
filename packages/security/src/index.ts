export type { AccessRule, Operation, ResourceType } from './access/access-rule.ts';
export {
  type AccessClient,
  type Authorizer,
  clusterResource,
  openAuthorizer,
  registryResource,
} from './access/authorizer.ts';
export {
  type AccessRules,
  type AuthorizerOptions,
  createAuthorizer,
  type RuleChange,
} from './access/rule-authorizer.ts';
export { parseSubnet } from './access/subnet.ts';
export { anonymous, formatPrincipal, type Principal, parsePrincipal } from './principal/principal.ts';
export {
  type PrincipalMapping,
  parsePrincipalMapping,
  principalMappingProblem,
} from './principal/principal-mapping.ts';
export { canonicalAddress } from './quotas/address.ts';
export type { QuotaEntity, QuotaName } from './quotas/client-quota.ts';
export { type ClientLimits, ClientQuotas, type ClientQuotasOptions } from './quotas/client-quotas.ts';
export { entityProblem, quotaNameProblem, quotaValueProblem } from './quotas/quota-rules.ts';
export type { ConfiguredQuotas, QuotaMeter } from './quotas/quota-table.ts';
export {
  exchangeClientMessages,
  type SaslCredentials,
  type SaslMechanism,
  type SendSaslMessage,
} from './sasl/client-messages.ts';
export type { SaslExchange, SaslStep } from './sasl/exchange.ts';
export { type CheckedToken, createOAuthBearerExchange, type TokenCheck } from './sasl/oauth-bearer.ts';
export { createPlainExchange, type PasswordCheck } from './sasl/plain.ts';
export { createScramExchange, type ScramOptions, type ScramUser } from './sasl/scram.ts';
export {
  revokingSaltPrefix,
  type ScramCredential,
  type ScramKeys,
  type ScramMechanism,
  saltPassword,
  scramHash,
  scramKeys,
  scramMechanisms,
} from './sasl/scram-credential.ts';
