import type { X509Certificate } from 'node:crypto';
import { type CertificateOptions, certificatesIn } from '@streambus/certificates';
import { CliError } from '@streambus/cli';
import { parseSocketAddress } from '@streambus/settings';

/** A broker that gets a certificate. */
export interface BrokerHolder {
  /** Its `node.id`, as users write it. */
  readonly id: number;
  /** Host names and addresses, at least one. Clients connect to the first. */
  readonly hosts: readonly [string, ...string[]];
}

/** The holder of a certificate, and the name of its directory. */
export interface Holder {
  readonly name: string;
  readonly content: Omit<CertificateOptions, 'validity'>;
}

/** Every certificate of a broker has these too, for health checks and commands on its own machine. */
const ownMachine = ['localhost', '127.0.0.1', '::1'];

const maxBrokerId = 2_147_483_647;

/** Parses `ID=HOST,HOST`. @throws CliError */
export function parseBroker(text: string): BrokerHolder {
  const [, id = '', list = ''] = /^([0-9]{1,10})=(.*)$/.exec(text) ?? [];
  const [first = '', ...others] = list.split(',').map((host) => host.trim());
  const hosts = [first, ...others] as const;
  const wrong = hosts.find((host) => !isHost(host));
  if (id !== '' && Number(id) <= maxBrokerId && wrong === undefined) return { id: Number(id), hosts };
  const allowed = 'ID=HOST, or several hosts separated by commas, such as 1=broker-1.example,10.0.0.1';
  throw new CliError('CLI_USAGE', `--broker is ${JSON.stringify(text)}; allowed: ${allowed}`);
}

function isHost(text: string): boolean {
  const address = text.includes(':') ? `[${text}]` : text.replace(/^\*\./, '');
  return parseSocketAddress(`${address}:1`) !== undefined && !text.startsWith('.') && !text.includes('%');
}

/** @throws CliError for a name that is not a file name, or the name of another holder */
export function parseClient(name: string): string {
  if (/^[A-Za-z0-9][A-Za-z0-9._@-]{0,63}$/.test(name) && !/^(broker-\d+|authority(\..*)?)$/.test(name)) return name;
  const allowed = '1 to 64 letters, digits and ._@-, but not broker-N or authority';
  throw new CliError('CLI_USAGE', `--client is ${JSON.stringify(name)}; allowed: ${allowed}`);
}

/** A broker also connects to other brokers, which expect the name `node-ID`. */
export function brokerCertificate({ id, hosts }: BrokerHolder): Holder {
  const name = `broker-${id}`;
  const names = [...new Set([...hosts, ...ownMachine, `node-${id}`])];
  return { name, content: { subject: name, names, roles: ['client', 'server'] } };
}

/** Kafka calls the principal of this certificate `User:CN=NAME`. */
export function clientCertificate(name: string): Holder {
  return { name, content: { subject: name, names: [], roles: ['client'] } };
}

/** Returns no certificates for a damaged file, which must not prevent its own replacement. */
export function intactCertificatesIn(pem = ''): readonly X509Certificate[] {
  try {
    return certificatesIn(pem);
  } catch {
    return [];
  }
}

/** Node writes `DNS:broker-1, IP Address:10.0.0.1`, and IPv6 addresses in full. */
export function hostsOf({ subjectAltName = '' }: X509Certificate): readonly string[] {
  return subjectAltName.split(', ').flatMap((name) => {
    const [, type, host = ''] = /^([^:]*):(.*)$/.exec(name) ?? [];
    if (type === 'IP Address' && host.includes(':')) return [new URL(`http://[${host}]`).hostname.slice(1, -1)];
    return host === '' ? [] : [host];
  });
}
