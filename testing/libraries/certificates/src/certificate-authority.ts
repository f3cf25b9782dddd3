import {
  type CertificateRole,
  createCa,
  type IssuedCertificate,
  type CertificateAuthority as Signer,
} from '@streambus/certificates';

/** Content of a certificate for a test. */
export interface IssueOptions {
  /** Subject alternative names: IP addresses, URIs (with `://`), and DNS names. Default: none. */
  readonly names?: readonly string[];
  /** Default: the beginning of 2000. */
  readonly notBefore?: Date;
  /** Default: the beginning of 2100. */
  readonly notAfter?: Date;
  /** The extended key usage. Default: both. */
  readonly roles?: readonly CertificateRole[];
}

/** Signs certificates for tests. */
export interface CertificateAuthority {
  /** Its own certificate, in PEM form. */
  readonly certificate: string;
  /** Generates a key and signs a certificate for it. */
  issue(options?: IssueOptions): IssuedCertificate;
  /** Creates an authority whose certificate this one signs. */
  createIntermediate(options: { readonly name: string }): CertificateAuthority;
}

/** Includes the time of any simulated clock. */
const defaultValidity = { notBefore: new Date('2000-01-01T00:00:00Z'), notAfter: new Date('2100-01-01T00:00:00Z') };

/** Creates a root authority. */
export function createCertificateAuthority({ name }: { readonly name: string }): CertificateAuthority {
  return withDefaults(createCa({ name, validity: defaultValidity }));
}

function withDefaults(signer: Signer): CertificateAuthority {
  return {
    certificate: signer.certificate,
    issue: ({ names = [], roles = ['client', 'server'], ...validity }: IssueOptions = {}) =>
      signer.issue({ subject: names[0] ?? 'nameless', names, roles, validity: { ...defaultValidity, ...validity } }),
    createIntermediate: ({ name }) => withDefaults(signer.createIntermediate({ name, validity: defaultValidity })),
  };
}
