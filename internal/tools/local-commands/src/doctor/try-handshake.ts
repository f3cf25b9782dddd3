import { duplexPair } from 'node:stream';
// biome-ignore lint/style/noRestrictedImports: the Tls port needs sockets, and this handshake uses no network.
import { connect, createServer } from 'node:tls';
import type { TlsCredentials } from '@streambus/runtime';
import { withTrustAnchors } from '@streambus/runtime/node';

/**
 * Lets two brokers with these credentials verify each other, in memory.
 *
 * @returns OpenSSL's code if one refuses the other
 */
export function tryHandshake({ certificate, privateKey, authorities }: TlsCredentials): Promise<string | undefined> {
  const options = withTrustAnchors({ cert: certificate, key: privateKey, ca: authorities, rejectUnauthorized: false });
  const [near, far] = duplexPair();
  return new Promise<string | undefined>((resolve, reject) => {
    const server = createServer({ ...options, requestCert: true, minVersion: 'TLSv1.3' }, (accepted) => {
      const refusing = [client, accepted].find(({ authorized }) => !authorized);
      resolve(refusing && String(refusing.authorizationError));
    });
    server.on('tlsClientError', reject).emit('connection', far);
    const client = connect({ ...options, socket: near, checkServerIdentity: () => undefined }).on('error', reject);
  }).finally(() => {
    near.destroy();
    far.destroy();
  });
}
