import { createPrivateKey, generateKeyPairSync, type KeyObject, X509Certificate } from 'node:crypto';
import { type CertificateRole, caExtensions, nodeExtensions } from './extensions.ts';
import {
  holderOf,
  type Issuer,
  issuerOf,
  nameOf,
  selfIssuer,
  signCertificate,
  type Validity,
} from './sign-certificate.ts';

/** Content of a certificate for a broker or a client. */
export interface CertificateOptions {
  /** The common name. Kafka's rules for principals start from it. */
  readonly subject: string;
  /**
   * Subject alternative names: IP addresses, URIs (with `://`), and DNS names. Clients compare them with the host they
   * connect to.
   */
  readonly names: readonly string[];
  /** The extended key usage. */
  readonly roles: readonly CertificateRole[];
  readonly validity: Validity;
}

/** A certificate with its key, in PEM form: a `TlsCredentials` of `@streambus/runtime`. */
export interface IssuedCertificate {
  /** The certificate, followed by those of the intermediate CAs. */
  readonly certificate: string;
  readonly privateKey: string;
  /** The certificate of the root CA. */
  readonly authorities: string;
}

/** Signs certificates. */
export interface CertificateAuthority {
  /** Its own certificate, in PEM form. */
  readonly certificate: string;
  /** The CA's private key in PEM format. Keep it secret: it can issue certificates that the whole cluster trusts. */
  readonly privateKey: string;
  /** Generates a key and signs a certificate for it. */
  issue(options: CertificateOptions): IssuedCertificate;
  /** Generates a key and signs a certificate with the names and roles of an earlier one. */
  renew(certificate: X509Certificate, validity: Validity): IssuedCertificate;
  /** Renews the certificate of this root CA with its current key, so that the certificates it has issued stay valid. */
  renewOwn(validity: Validity): CertificateAuthority;
  /** Creates an intermediate CA that is signed by this one. */
  createIntermediate(options: CaOptions): CertificateAuthority;
}

interface CaOptions {
  /** The common name. */
  readonly name: string;
  readonly validity: Validity;
}

/** Creates a self-signed root CA. */
export function createCa({ name, validity }: CaOptions): CertificateAuthority {
  const { publicKey, privateKey } = newKeys();
  const subject = nameOf(name);
  const issuer = selfIssuer(subject, publicKey, privateKey);
  const certificate = signCertificate({ subject, publicKey, issuer, extensions: caExtensions(), validity });
  return new KeyedCa({ certificate, privateKey, chain: [], root: certificate });
}

/** Opens a stored root CA. Throws if the certificate or the key cannot be parsed, or if they do not match. */
export function openCa(stored: Pick<CertificateAuthority, 'certificate' | 'privateKey'>): CertificateAuthority {
  const certificate = new X509Certificate(stored.certificate);
  const privateKey = createPrivateKey(stored.privateKey);
  if (!certificate.ca) throw new Error(`the certificate of ${certificate.subject} is not a CA certificate`);
  if (!certificate.checkPrivateKey(privateKey)) throw new Error('the private key does not match the certificate');
  return new KeyedCa({ certificate: String(certificate), privateKey, chain: [], root: String(certificate) });
}

interface CaState {
  readonly certificate: string;
  readonly privateKey: KeyObject;
  /** The certificates between an issued one and the root, without the root. */
  readonly chain: readonly string[];
  readonly root: string;
}

class KeyedCa implements CertificateAuthority {
  readonly #state: CaState;

  constructor(state: CaState) {
    this.#state = state;
  }

  get certificate(): string {
    return this.#state.certificate;
  }

  get privateKey(): string {
    return toPem(this.#state.privateKey);
  }

  issue({ subject, names, roles, validity }: CertificateOptions): IssuedCertificate {
    return this.#issue({ subject: nameOf(subject), extensions: nodeExtensions(names, roles) }, validity);
  }

  renew(certificate: X509Certificate, validity: Validity): IssuedCertificate {
    return this.#issue(holderOf(certificate), validity);
  }

  renewOwn(validity: Validity): CertificateAuthority {
    const { privateKey } = this.#state;
    const own = new X509Certificate(this.#state.certificate);
    const holder = { ...holderOf(own), publicKey: own.publicKey };
    const certificate = signCertificate({ ...holder, issuer: this.#issuer(), validity });
    return new KeyedCa({ certificate, privateKey, chain: [], root: certificate });
  }

  createIntermediate({ name, validity }: CaOptions): CertificateAuthority {
    const { publicKey, privateKey } = newKeys();
    const holder = { subject: nameOf(name), extensions: caExtensions() };
    const certificate = signCertificate({ ...holder, publicKey, issuer: this.#issuer(), validity });
    const { chain, root } = this.#state;
    return new KeyedCa({ certificate, privateKey, chain: [certificate, ...chain], root });
  }

  #issue(holder: ReturnType<typeof holderOf>, validity: Validity): IssuedCertificate {
    const { publicKey, privateKey } = newKeys();
    const leaf = signCertificate({ ...holder, publicKey, issuer: this.#issuer(), validity });
    return {
      certificate: [leaf, ...this.#state.chain].join(''),
      privateKey: toPem(privateKey),
      authorities: this.#state.root,
    };
  }

  #issuer(): Issuer {
    return issuerOf(new X509Certificate(this.#state.certificate), this.#state.privateKey);
  }
}

function newKeys(): { readonly publicKey: KeyObject; readonly privateKey: KeyObject } {
  return generateKeyPairSync('ec', { namedCurve: 'P-256' });
}

function toPem(privateKey: KeyObject): string {
  return privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}
