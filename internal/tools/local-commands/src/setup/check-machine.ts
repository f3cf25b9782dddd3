/** The checks of `cluster install` that involve the network. They change nothing. */

import { idForOutside } from '@streambus/metadata';
import { parseLocation } from '@streambus/object-store';
import { fallbackTo } from '@streambus/runtime';
import { isLoopback, peerAdvertiseOf, peerListenOf } from '@streambus/settings';
import { fileNames } from '../certs/certificate-directory.ts';
import { hostsOf } from '../certs/holders.ts';
import { checkCertificates } from '../doctor/check-certificates.ts';
import { checkNames } from '../doctor/check-names.ts';
import { checkPorts } from '../doctor/check-ports.ts';
import { isOnlyIpv6 } from './addresses.ts';
import type { BrokerFiles } from './broker-files.ts';
import { checkBucket } from './bucket.ts';
import type { InstallContext, InstallOptions } from './installation.ts';
import { refusal } from './layout.ts';

/** @returns whether the broker is running @throws CliError */
export async function checkMachine(
  broker: BrokerFiles,
  options: InstallOptions,
  context: InstallContext,
): Promise<boolean> {
  const { config } = broker;
  const { clock, disk, machine } = context;
  const ports = await checkPorts(config, { clock, disk, network: machine.network });
  const findings = [
    ...(await checkNames(config, clock, machine.resolve)),
    ...(await checkCertificates(config, context)),
    ...ports.findings,
  ];
  const problems = findings
    .filter(({ status }) => status === 'problem')
    .map(
      ({ check, message, advice }) =>
        `${message}; ${check === 'ports' ? `free it, or change ${fileNames.settings}` : advice}`,
    );
  if (problems.length > 0) throw refusal([...problems, ...describeKept(broker)].join('\n'));
  await checkAddress(broker, options, context);
  if (options.backupCheck) await checkBackup(broker, context);
  return ports.isRunning;
}

/** Names the files of the directory that differ from the installed ones. */
export function describeKept({ files }: BrokerFiles): readonly string[] {
  return files.flatMap(({ name, origin, isKept }) =>
    isKept ? `${origin} differs from the given file, which is not installed without --replace ${name}` : [],
  );
}

async function checkAddress(
  { id, config, certificate, isInstalled }: BrokerFiles,
  { behindNat }: InstallOptions,
  { machine }: InstallContext,
): Promise<void> {
  const resolve = (host: string): Promise<readonly string[]> => machine.resolve(host).catch(fallbackTo([]));
  // Debian resolves a machine's own name to 127.0.1.1.
  const isLocal = async (host: string): Promise<boolean> =>
    (await resolve(host)).some((address) => isLoopback(address) || machine.addresses.includes(address));
  const advertised = peerAdvertiseOf(config)?.host ?? 'localhost';
  if (peerListenOf(config)?.host === '0.0.0.0' && isOnlyIpv6(await resolve(advertised)))
    throw refusal(`${advertised} has only IPv6 addresses; write [::] in place of 0.0.0.0 in ${fileNames.settings}`);
  if (await isLocal(advertised)) return;
  const subject = `this is the directory of broker ${id} at ${advertised}`;
  for (const peer of config.peers ?? []) {
    if (await isLocal(peer.address.host))
      throw refusal(
        `${subject}, but this machine is ${peer.address.host}; install broker-${idForOutside(peer.id)} here`,
      );
  }
  if (behindNat || isInstalled) return;
  // Only IP addresses identify a machine: a further name may stand for all brokers.
  const own = machine.addresses.filter((address) => !isLoopback(address) && !address.startsWith('fe80:'));
  if (hostsOf(certificate).some((host) => own.includes(host))) return;
  throw refusal(
    `${subject}, but this machine has ${own.join(', ') || 'no address'}; if ${advertised} is forwarded to it, add --behind-nat`,
  );
}

async function checkBackup({ config, files }: BrokerFiles, { clock, disk }: InstallContext): Promise<void> {
  const bucket = config.backupLocation === undefined ? undefined : parseLocation(config.backupLocation);
  if (typeof bucket !== 'object') return;
  const environment = {
    AWS_SHARED_CREDENTIALS_FILE: files.find(({ name }) => name === fileNames.bucketCredentials)?.origin,
  };
  await checkBucket(bucket, { clock, disk, environment }, '--no-backup-check');
}
