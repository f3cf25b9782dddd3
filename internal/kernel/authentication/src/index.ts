/**
 * Authentication of clients and brokers: SASL, tokens and TLS certificates.
 *
 * @packageDocumentation
 */

export { openDelegationTokens } from './sasl/delegation-tokens.ts';
export { createSaslService, type SaslService } from './sasl/sasl-service.ts';
export { openAdminTls } from './tls/admin-tls.ts';
export { type ListenerTlsPorts, openListenerTls } from './tls/listener-tls.ts';
export { openPeerTls } from './tls/peer-tls.ts';
