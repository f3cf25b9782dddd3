import { formatBytes } from '@streambus/broker-api';
import type { BrokerConfig } from '@streambus/settings';
import { type Finding, ok, warning } from './finding.ts';
import type { MachineFacts } from './machine-facts.ts';

/** Files of the log and of the process itself, with thousands of partitions. */
const ownFiles = 2200;
/** With less, a full load can exceed the limit: the process, one request and one batch do not shrink with it. */
const leastMemoryBytes = 2 ** 30;

type MemorySettings = Pick<BrokerConfig, 'maxConnections' | 'memoryMaxBytes' | 'processes'>;

/** Compares the limits of the process with what the settings allow a broker to use. */
export function checkLimits(
  config: MemorySettings,
  { maxOpenFiles, maxAddressSpaceKiB }: MachineFacts,
  memoryBytes: number,
): readonly Finding[] {
  const neededFiles = config.maxConnections + ownFiles;
  const findings = [checkMemory(memoryBytes, config)];
  if (maxAddressSpaceKiB !== undefined && maxAddressSpaceKiB !== Number.POSITIVE_INFINITY) {
    const text = `address space is limited to ${formatBytes(maxAddressSpaceKiB * 1024)}`;
    findings.push(warning('memory', text, 'remove the limit (ulimit -v unlimited): Node reserves more than it uses'));
  }
  return maxOpenFiles === undefined ? findings : [checkOpenFiles(maxOpenFiles, neededFiles), ...findings];
}

function checkOpenFiles(limit: number, needed: number): Finding {
  if (limit === Number.POSITIVE_INFINITY) return ok('open files', 'no limit');
  if (limit >= needed) return ok('open files', `up to ${limit}`);
  const text = `up to ${limit}, and max.connections with the files of partitions can take ${needed}`;
  return warning(
    'open files',
    text,
    `raise the limit (LimitNOFILE=65536 in systemd, ulimit -n), or lower max.connections`,
  );
}

function checkMemory(bytes: number, { memoryMaxBytes = 0, processes }: MemorySettings): Finding {
  const text = `${formatBytes(bytes)} for this process`;
  const needed = processes * Math.max(memoryMaxBytes, leastMemoryBytes);
  if (bytes >= needed) return ok('memory', text);
  const advice = 'provide memory.max.bytes, and at least 1 GiB, for each broker process';
  return warning('memory', `${text}, and a full load can take ${formatBytes(needed)}`, advice);
}
