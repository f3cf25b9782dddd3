import type { StoredCredentials } from '@streambus/certificates';
import type { PeerSecurity } from '@streambus/cluster';
import { assert, type Closers, Listeners, type TlsCredentials } from '@streambus/runtime';
import { createNodeTls } from '@streambus/runtime/node';
import { type BrokerConfig, tlsWithPeers } from '@streambus/settings';
import { type CertificatePorts, watchCertificate } from './watched-certificate.ts';

/** Opens TLS with other brokers; undefined if it is not configured. @throws CredentialsError */
export async function openPeerTls(
  config: BrokerConfig,
  ports: CertificatePorts,
  closers: Closers,
): Promise<PeerSecurity | undefined> {
  const tls = tlsWithPeers(config);
  if (tls === undefined) return undefined;
  const listeners = new Listeners<(credentials: TlsCredentials) => void>();
  const use = (stored: StoredCredentials): void => {
    const next = withCaCertificates(stored);
    listeners.tell((callback) => callback(next));
    current = next;
  };
  let current = withCaCertificates(await watchCertificate('peer', tls, ports, closers, use));
  return {
    tls: createNodeTls(),
    use: config.peerTls === 'required' ? 'required' : 'preferred',
    credentials: () => current,
    onRenewed: (callback) => listeners.add(callback),
  };
}

function withCaCertificates({ authorities, ...own }: StoredCredentials): TlsCredentials {
  assert(authorities !== undefined, 'peer.tls needs a trust store');
  return { ...own, authorities };
}
