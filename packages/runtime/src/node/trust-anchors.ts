import type { X509Certificate } from 'node:crypto';
import type * as tls from 'node:tls';
import { loadTls } from './load-net.ts';
import { nodeClock } from './node-clock.ts';

const pemCertificate = /-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----[^-]*-----END \1-----/g;

/** The extended key usages serverAuth and clientAuth are this OID and one more arc (RFC 5280 section 4.2.1.12). */
const keyPurpose = { text: '1.3.6.1.5.5.7.3', der: [0x2b, 6, 1, 5, 5, 7, 3], arcs: [1, 2] };

/**
 * Trusted certificates in the form that OpenSSL needs. It ends a chain only at a root, or at a certificate with trust
 * settings, so an intermediate CA whose issuer is not among them gets such settings (decision 394).
 *
 * OpenSSL checks the name constraints and the path length of such a CA, but neither its validity nor its extended key
 * usage. So the settings have only the CA's own usages, and apply only while it is valid.
 */
export class TrustAnchors {
  readonly #texts: readonly string[];
  /** By their PEM block. */
  readonly #intermediates: ReadonlyMap<string, X509Certificate>;

  constructor(texts: readonly (string | Uint8Array)[]) {
    this.#texts = texts.map((text) => (typeof text === 'string' ? text : Buffer.from(text).toString()));
    const all = this.#texts.flatMap((text) => text.match(pemCertificate) ?? []).flatMap(parse);
    const hasIssuer = (issued: X509Certificate): boolean =>
      all.some(([, issuer]) => issued.checkIssued(issuer) && (issuer === issued || issued.verify(issuer.publicKey)));
    // Trust settings that the user has written stay in force.
    const configured = all.filter(([block]) => block.startsWith('-----BEGIN TRUSTED'));
    const isConfigured = ({ raw }: X509Certificate): boolean => configured.some(([, other]) => other.raw.equals(raw));
    this.#intermediates = new Map(all.filter(([, each]) => each.ca && !hasIssuer(each) && !isConfigured(each)));
  }

  get hasIntermediates(): boolean {
    return this.#intermediates.size > 0;
  }

  /** The value of Node's option `ca` at this time. */
  at(nowMs: number): string[] {
    const convert = (block: string): string => {
      const ca = this.#intermediates.get(block);
      return (ca !== undefined && isValid(ca, nowMs) && withTrustSettings(ca)) || block;
    };
    return this.#texts.map((text) => text.replace(pemCertificate, convert));
  }

  /** Calls `create` now, and the result calls it again whenever an intermediate CA has expired or become valid. */
  follow<Value>(create: (ca: string[]) => Value): () => Value {
    const stateAt = (nowMs: number): string => [...this.#intermediates.values()].map((ca) => isValid(ca, nowMs)).join();
    let current: { readonly state: string; readonly value: Value } | undefined;
    const get = (): Value => {
      const nowMs = nodeClock.wallTimeMs();
      const state = stateAt(nowMs);
      if (current?.state !== state) current = { state, value: create(this.at(nowMs)) };
      return current.value;
    };
    get();
    return get;
  }
}

/**
 * Returns options for one connection of `tls.connect` or `https.request`, in which an intermediate CA is trusted without
 * its root. That applies to `ca`, or else to the file in `NODE_EXTRA_CA_CERTS`. With `crl`, the root is still needed,
 * because only it can show that the intermediate CA is not revoked.
 */
export function withTrustAnchors<Options extends Pick<tls.SecureContextOptions, 'ca' | 'crl'>>(
  options: Options,
): Options {
  if (options.crl) return options;
  const anchors = options.ca ? anchorsIn([options.ca].flat()) : defaultAnchors();
  return anchors?.hasIntermediates === true ? { ...options, ca: anchors.at(nodeClock.wallTimeMs()) } : options;
}

/** Node reports values of other types. */
function anchorsIn(ca: readonly unknown[]): TrustAnchors | undefined {
  return ca.every((each) => typeof each === 'string' || each instanceof Uint8Array) ? new TrustAnchors(ca) : undefined;
}

let hasExtraIntermediates: boolean | undefined;
let defaults: { readonly list: readonly string[]; readonly anchors: TrustAnchors | undefined } | undefined;

function defaultAnchors(): TrustAnchors | undefined {
  const { getCACertificates, rootCertificates } = loadTls();
  hasExtraIntermediates ??= new TrustAnchors(getCACertificates('extra')).hasIntermediates;
  if (!hasExtraIntermediates) return undefined;
  const list = getCACertificates('default');
  if (defaults?.list !== list) {
    // With --use-openssl-ca the list lacks the system's roots, which `ca` would then replace.
    const isComplete = rootCertificates.some((root) => list.includes(root));
    defaults = { list, anchors: isComplete ? new TrustAnchors(list) : undefined };
  }
  return defaults.anchors;
}

function parse(block: string): [string, X509Certificate][] {
  try {
    return [[block, new (process.getBuiltinModule('node:crypto').X509Certificate)(block)]];
  } catch {
    // It stays in the text, for OpenSSL to handle.
    return [];
  }
}

function isValid({ validFromDate, validToDate }: X509Certificate, nowMs: number): boolean {
  return validFromDate.getTime() <= nowMs && nowMs < validToDate.getTime();
}

/** As `openssl x509 -addtrust` writes it. @returns undefined for a CA that is not for TLS */
function withTrustSettings(ca: X509Certificate): string | undefined {
  const allowed: readonly string[] | undefined = ca.keyUsage;
  const arcs = keyPurpose.arcs.filter((arc) => allowed?.includes(`${keyPurpose.text}.${arc}`) ?? true);
  if (arcs.length === 0) return undefined;
  const element = (tag: number, content: readonly number[]): number[] => [tag, content.length, ...content];
  const usages = arcs.flatMap((arc) => element(0x06, [...keyPurpose.der, arc]));
  const base64 = Buffer.concat([ca.raw, Buffer.from(element(0x30, element(0x30, usages)))]).toString('base64');
  return `-----BEGIN TRUSTED CERTIFICATE-----\n${base64.replace(/.{1,64}/g, '$&\n')}-----END TRUSTED CERTIFICATE-----`;
}
