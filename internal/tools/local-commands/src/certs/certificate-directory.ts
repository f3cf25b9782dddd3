import { X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { type CertificateAuthority, type IssuedCertificate, openCa } from '@streambus/certificates';
import { CliError } from '@streambus/cli';
import {
  type Disk,
  DiskError,
  makeDurableDirectory,
  parentDirectory,
  readWholeFile,
  toError,
} from '@streambus/runtime';
import { intactCertificatesIn } from './holders.ts';
import {
  type ClusterStart,
  clientProperties,
  type PlannedBroker,
  type PresentBroker,
  readPlannedBroker,
  settingsOf,
} from './planned-brokers.ts';

/** A file of a {@link CertificateDirectory}. */
export interface CertificateFile {
  /** Relative to the certificate directory. */
  readonly path: string;
  readonly content: string;
  /** Whether it may contain a secret, and only its owner may read it. */
  readonly isSecret: boolean;
}

export interface StoredCertificate {
  /** The name of the broker or client, or `ca` for the CA. */
  readonly name: string;
  readonly certificate: X509Certificate;
}

export const fileNames = {
  ca: 'authority.pem',
  caKey: 'authority.key',
  settings: 'broker.json',
  certificate: 'broker.pem',
  // Only `cluster init` writes the following.
  adminPassword: 'admin.password',
  bucketCredentials: 'aws-credentials',
  connection: 'admin.properties',
  prometheus: 'prometheus',
} as const;

const holderFile = /^(?:broker|client)\.pem$/;

function holderFileOf(name: string): string {
  return /^broker-\d+$/.test(name) ? fileNames.certificate : 'client.pem';
}

/** The files of a CA. */
export function caFiles({ certificate, privateKey }: CertificateAuthority): readonly CertificateFile[] {
  return [
    { path: fileNames.ca, content: certificate, isSecret: false },
    { path: fileNames.caKey, content: privateKey, isSecret: true },
  ];
}

/** The files of a broker or client: key and certificate are one file, so that they are replaced together. */
export function holderFiles(name: string, issued: IssuedCertificate): readonly CertificateFile[] {
  return [
    { path: `${name}/${holderFileOf(name)}`, content: issued.privateKey + issued.certificate, isSecret: true },
    trustFile(name, { certificate: issued.authorities }),
  ];
}

/** The CA certificate that a broker or client trusts. */
export function trustFile(name: string, { certificate }: Pick<CertificateAuthority, 'certificate'>): CertificateFile {
  return { path: `${name}/${fileNames.ca}`, content: certificate, isSecret: false };
}

/** The configuration file of a broker. */
export function brokerFile(broker: PlannedBroker, cluster: ClusterStart): CertificateFile {
  const content = `${JSON.stringify(settingsOf(broker, cluster), undefined, 2)}\n`;
  // Inherited settings may include passwords.
  return { path: `broker-${broker.id}/${fileNames.settings}`, content, isSecret: 'joins' in cluster };
}

/** The directory of `streambus certs`: the CA, and a subdirectory for each broker and client. */
export class CertificateDirectory {
  readonly path: string;
  readonly #disk: Disk;

  constructor(path: string, disk: Disk) {
    this.path = path;
    this.#disk = disk;
  }

  /** @throws CliError if the CA is missing or unusable */
  async readCa(): Promise<CertificateAuthority> {
    const [certificate, privateKey] = await Promise.all([this.#read(fileNames.ca), this.#read(fileNames.caKey)]);
    try {
      return openCa({ certificate, privateKey });
    } catch (thrown) {
      const { message } = toError(thrown);
      throw new CliError('CLI_FAILED', `${this.path} has no usable certificate authority: ${message}`);
    }
  }

  /** The certificate of a broker or client; undefined if it has none, or its file is damaged. */
  async certificateOf(name: string): Promise<X509Certificate | undefined> {
    const path = `${name}/${holderFileOf(name)}`;
    const all = (await this.has(path)) ? intactCertificatesIn(await this.#read(path)) : [];
    return all.find(({ ca }) => !ca) ?? all[0];
  }

  /** Lists the CA first, then brokers and clients by name. @throws CliError when the directory cannot be read */
  async list(): Promise<readonly StoredCertificate[]> {
    const ca = await this.#certificate('authority', fileNames.ca);
    const directories = (await this.#disk.list(this.path)).filter(({ kind }) => kind === 'directory');
    const holders = await Promise.all(
      directories.map(async ({ name }) => {
        const file = (await this.#disk.list(`${this.path}/${name}`)).find((entry) => holderFile.test(entry.name));
        return file === undefined ? [] : [await this.#certificate(name, `${name}/${file.name}`)];
      }),
    );
    return [ca, ...holders.flat().sort((one, other) => compareNames(one.name, other.name))];
  }

  /** The brokers whose configuration files are here, in the order of their ids. */
  async brokers(): Promise<readonly PresentBroker[]> {
    const names = (await this.#disk.list(this.path)).flatMap(({ name }) => (/^broker-\d+$/.test(name) ? [name] : []));
    const texts = await Promise.all(names.map((name) => this.#read(`${name}/${fileNames.settings}`).catch(() => '')));
    return texts.flatMap((text) => readPlannedBroker(text) ?? []).sort((one, other) => one.id - other.id);
  }

  /**
   * The properties file of a client. It uses absolute paths, because tools resolve relative ones against their working
   * directory.
   */
  clientFile(name: string, brokers: readonly PlannedBroker[]): CertificateFile {
    const content = clientProperties(resolve(this.path, name), brokers);
    return { path: `${name}/client.properties`, content, isSecret: false };
  }

  /** The CAs that a broker or client trusts, in PEM form; undefined if it has no truststore here. */
  async truststoreOf(name: string): Promise<string | undefined> {
    const path = `${name}/${fileNames.ca}`;
    return (await this.has(path)) ? this.#read(path) : undefined;
  }

  async has(path: string): Promise<boolean> {
    return (await this.#disk.stat(`${this.path}/${path}`)) !== undefined;
  }

  /** Copies of the secrets that `cluster init` gives to every broker, for the brokers that lack them. */
  async inheritedSecrets(model: PlannedBroker, brokers: readonly PlannedBroker[]): Promise<readonly CertificateFile[]> {
    if (!(await this.has(fileNames.connection))) return [];
    const files: CertificateFile[] = [];
    for (const name of [fileNames.adminPassword, fileNames.bucketCredentials]) {
      if (!(await this.has(`broker-${model.id}/${name}`))) continue;
      const content = await this.#read(`broker-${model.id}/${name}`);
      for (const path of brokers.map(({ id }) => `broker-${id}/${name}`))
        if (!(await this.has(path))) files.push({ path, content, isSecret: true });
    }
    return files;
  }

  /** Writes new files. @throws CliError if any of them exists; nothing is written then */
  async create(files: readonly CertificateFile[], advice = ''): Promise<void> {
    for (const { path } of files) {
      if (!(await this.has(path))) continue;
      throw new CliError('CLI_FAILED', `${this.path}/${path} exists; nothing was changed${advice}`);
    }
    for (const file of files) await this.#write(file, file.path);
    await this.#sync(files);
  }

  /** Writes files, and replaces those that exist. A reader finds the old or the new content, and nothing else. */
  async replace(files: readonly CertificateFile[]): Promise<void> {
    for (const file of files) {
      const temporary = `${file.path}.tmp`;
      await this.#disk.remove(`${this.path}/${temporary}`);
      await this.#write(file, temporary);
      await this.#disk.rename(`${this.path}/${temporary}`, `${this.path}/${file.path}`);
    }
    await this.#sync(files);
  }

  async #write({ content, isSecret }: CertificateFile, path: string): Promise<void> {
    const whole = `${this.path}/${path}`;
    await makeDurableDirectory(this.#disk, parentDirectory(whole));
    const file = await this.#disk.open(whole, isSecret ? 'secret' : 'create');
    try {
      await file.write([Buffer.from(content)], 0);
      await file.sync();
    } finally {
      await file.close();
    }
  }

  async #sync(files: readonly CertificateFile[]): Promise<void> {
    const directories = new Set(files.map(({ path }) => parentDirectory(`${this.path}/${path}`)));
    for (const directory of directories) await this.#disk.syncDirectory(directory);
  }

  async #certificate(name: string, path: string): Promise<StoredCertificate> {
    const text = await this.#read(path);
    try {
      // A file from another CA may begin with the certificate of that CA.
      const own = name === 'authority' ? undefined : intactCertificatesIn(text).find(({ ca }) => !ca);
      return { name, certificate: own ?? new X509Certificate(text) };
    } catch {
      throw new CliError('CLI_FAILED', `${this.path}/${path} has no certificate in PEM form`);
    }
  }

  async #read(path: string): Promise<string> {
    try {
      return Buffer.from(await readWholeFile(this.#disk, `${this.path}/${path}`)).toString();
    } catch (thrown) {
      if (!(thrown instanceof DiskError && thrown.code === 'DISK_NOT_FOUND')) {
        throw new CliError('CLI_FAILED', toError(thrown).message);
      }
      const advice =
        path === fileNames.caKey
          ? 'put the CA key there to create certificates'
          : '"streambus certs create" creates it, and --dir names another directory';
      throw new CliError('CLI_FAILED', `${this.path}/${path} does not exist; ${advice}`);
    }
  }
}

/** `broker-2` before `broker-10`. */
function compareNames(one: string, other: string): number {
  return one.localeCompare(other, 'en', { numeric: true });
}
