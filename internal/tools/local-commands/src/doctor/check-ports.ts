import {
  type Clock,
  type Disk,
  DiskError,
  type Network,
  NetworkError,
  type SocketAddress,
  toError,
} from '@streambus/runtime';
import { type BrokerConfig, type ConfigKey, formatSocketAddress } from '@streambus/settings';
import { findPortHolder } from '../serve/port-holder.ts';
import { describePortInUse, listenersOf } from '../serve/port-in-use.ts';
import { type Finding, ok, problem } from './finding.ts';

interface Ports {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly network: Network;
}

/** The ports of a broker, and whether the broker of this data directory has them now. */
export interface CheckedPorts {
  readonly findings: readonly Finding[];
  readonly isRunning: boolean;
  /** The process id of the running broker; empty if the operating system does not report it. */
  readonly brokerPid: string;
}

/** Checks whether the broker can listen on its addresses. */
export async function checkPorts(config: BrokerConfig, ports: Ports): Promise<CheckedPorts> {
  const findings: Finding[] = [];
  let isRunning: boolean | undefined;
  let holder: string | undefined;
  for (const [key, address] of listenersOf(config)) {
    if (address === undefined || address.port === 0) continue;
    const error = await tryPort(address, ports.network);
    const text = `${key} ${formatSocketAddress(address)}`;
    if (error === undefined) findings.push(ok('ports', `${text} is free`));
    else if (!(error instanceof NetworkError) || error.code !== 'NETWORK_ADDRESS_IN_USE') {
      findings.push(problem('ports', `${text} cannot be used: ${error.message}`, adviceFor(error)));
    } else {
      isRunning ??= await isDirectoryInUse(config.dataDir, ports.disk);
      if (isRunning) {
        holder ??= await findPortHolder(address, ports.clock);
        findings.push(ok('ports', `${text} is used by ${holder ?? 'a broker'}, which runs with this data directory`));
      } else findings.push(await explainTaken(key, address, ports.clock));
    }
  }
  return { findings, isRunning: isRunning === true, brokerPid: /^process (\d+) /.exec(holder ?? '')?.[1] ?? '' };
}

async function tryPort(address: SocketAddress, network: Network): Promise<Error | undefined> {
  try {
    const listener = await network.listen(address, (connection) => connection.destroy());
    await listener.close();
    return undefined;
  } catch (thrown) {
    return toError(thrown);
  }
}

function adviceFor(error: Error): string {
  const code = error instanceof NetworkError ? error.code : undefined;
  if (code === 'NETWORK_DENIED') return 'choose a port above 1023';
  return 'use an address of this machine, or 0.0.0.0 for all of them';
}

async function explainTaken(key: ConfigKey, address: SocketAddress, clock: Clock): Promise<Finding> {
  const [text = '', advice = ''] = (await describePortInUse({ key, address, first: address }, clock)).split('; ');
  return problem('ports', text, advice);
}

/**
 * Called only while a process holds one of the broker's ports, so that taking the lock cannot block a starting broker.
 */
async function isDirectoryInUse(directory: string, disk: Disk): Promise<boolean> {
  const path = `${directory}/lock`;
  if ((await disk.stat(path).catch(() => undefined)) === undefined) return false;
  try {
    await (await disk.lock(path)).release();
    return false;
  } catch (thrown) {
    return thrown instanceof DiskError && thrown.code === 'DISK_LOCKED';
  }
}
