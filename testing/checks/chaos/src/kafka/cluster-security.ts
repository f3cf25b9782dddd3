import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createCertificateAuthority } from '@streambus-testing/certificates';

/** The only user, who may do everything. */
const user = 'admin';
const password = 'chaos-secret';

/** What clients find in their environment when the brokers ask for TLS and a login. */
export interface ClientAccess extends Record<string, string> {
  readonly CLIENT_USER: string;
  readonly CLIENT_PASSWORD: string;
  /** The file with the certificate of the authority. */
  readonly CLIENT_AUTHORITY: string;
}

/** Certificates and a user for a cluster whose brokers use TLS for clients and among each other. */
export class ClusterSecurity {
  readonly clientAccess: ClientAccess;
  readonly #directory: string;
  readonly #ca = createCertificateAuthority({ name: 'Chaos' });

  constructor(directory: string) {
    this.#directory = directory;
    const caPath = join(directory, 'authority.pem');
    writeFileSync(caPath, this.#ca.certificate);
    writeFileSync(this.#passwordPath, password, { mode: 0o600 });
    this.clientAccess = { CLIENT_USER: user, CLIENT_PASSWORD: password, CLIENT_AUTHORITY: caPath };
  }

  /** Issues a new certificate for a broker. @returns its settings, as `--set` takes them */
  settingsFor(node: number, host: string, port: number): readonly string[] {
    const { certificate, privateKey } = this.#ca.issue({ names: [`node-${node}`, host] });
    const keyStore = join(this.#directory, `broker-${node}.pem`);
    writeFileSync(keyStore, privateKey + certificate, { mode: 0o600 });
    return [
      `listeners=SASL_SSL://${host}:${port}`,
      `ssl.keystore.location=${keyStore}`,
      `ssl.truststore.location=${this.clientAccess.CLIENT_AUTHORITY}`,
      'peer.tls=required',
      `admin.user=${user}`,
      `admin.password.file=${this.#passwordPath}`,
    ];
  }

  get #passwordPath(): string {
    return join(this.#directory, 'admin-password');
  }
}
