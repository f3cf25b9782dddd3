import { subjectOf } from '@streambus/certificates';
import { type Closers, type Connection, inputError, type TlsServer } from '@streambus/runtime';
import { anonymous, parsePrincipalMapping } from '@streambus/security';
import type { IdentifiedConnection } from '@streambus/server';
import { type BrokerConfig, type BrokerPorts, type ClientListener, tlsOfListener } from '@streambus/settings';
import { TrustedConnections } from './trusted-connections.ts';
import { type CertificatePorts, watchCertificate } from './watched-certificate.ts';

export type ListenerTlsPorts = CertificatePorts & Pick<BrokerPorts, 'createTlsServer'>;

/**
 * Opens the encryption of a listener, which uses new certificates as soon as they are in their files. Undefined for a listener without TLS.
 *
 * @throws CredentialsError for unusable certificates; TlsError
 */
export async function openListenerTls(
  config: BrokerConfig,
  listener: Pick<ClientListener, 'name' | 'protocol'>,
  ports: ListenerTlsPorts,
  closers: Closers,
): Promise<((connection: Connection) => Promise<IdentifiedConnection>) | undefined> {
  const tls = tlsOfListener(config, listener);
  if (tls === undefined) return undefined;
  const { createTlsServer } = ports;
  if (createTlsServer === undefined) throw inputError(new RangeError(`listener ${listener.name} has no TLS`));
  let server: TlsServer | undefined;
  const trusted = new TrustedConnections(ports.logger.child({ listener: listener.name }));
  const credentials = await watchCertificate(listener.name, tls, ports, closers, (next) => {
    server?.renew(next);
    trusted.trust(next.authorities);
  });
  trusted.trust(credentials.authorities);
  server = createTlsServer({
    credentials,
    clientCertificates: tls.clientAuth,
    protocols: tls.config.sslEnabledProtocols,
    handshakeTimeoutMs: config.loginTimeoutMs,
    maxHandshakes: config.loginMaxConnections,
  });
  return secureWith(server, trusted, tls.config.sslPrincipalMappingRules);
}

function secureWith(
  server: TlsServer,
  trusted: TrustedConnections,
  rules: string,
): (connection: Connection) => Promise<IdentifiedConnection> {
  const principalOf = parsePrincipalMapping(rules);
  return async (accepted) => {
    const track = trusted.beginHandshake();
    const { connection, certificate } = await server.secure(accepted);
    if (certificate === undefined) return { connection, principal: anonymous };
    track(connection, certificate);
    const subject = subjectOf(certificate);
    const principal = principalOf?.(subject);
    if (principal !== undefined) return { connection, principal };
    connection.destroy();
    throw new Error(`no rule of ssl.principal.mapping.rules applies to ${subject}`);
  };
}
