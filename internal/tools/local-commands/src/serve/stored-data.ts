import type { StartRecord } from '@streambus/cluster';
import { type Disk, readWholeFile, reportIfProgrammingError } from '@streambus/runtime';

/** The data that `streambus dev` has left in a directory, for a single broker and, in subdirectories, for a cluster. */
export interface StoredData {
  /** Topics with records; undefined when the directory is not that of a broker. */
  readonly single: readonly string[] | undefined;
  /** The stored data of a cluster, with the ids of its brokers. */
  readonly cluster: StoredCluster | undefined;
}

/** The data of several brokers, each in a directory `broker-ID`. */
export interface StoredCluster {
  readonly clusterId: string;
  readonly brokers: readonly number[];
  /** Whether the brokers have found each other: from then on, their number is fixed. */
  readonly formed: boolean;
  readonly topics: readonly string[];
}

/**
 * Inspects a data directory, which may not exist. Unreadable files count as absent: a broker that needs them reports
 * the error.
 */
export async function readStoredData(disk: Disk, directory: string): Promise<StoredData> {
  const single = (await readIdentity(disk, directory)) && (await topicsIn(disk, directory));
  const found: (Identity & { readonly id: number; readonly topics: readonly string[] })[] = [];
  for (const name of await namesIn(disk, directory)) {
    const id = /^broker-(\d+)$/.exec(name)?.[1];
    const identity = id && (await readIdentity(disk, `${directory}/${name}`));
    if (identity) found.push({ ...identity, id: Number(id), topics: await topicsIn(disk, `${directory}/${name}`) });
  }
  const known = found.find(({ formed }) => formed) ?? found[0];
  const cluster = known && {
    clusterId: known.clusterId,
    brokers: found.map(({ id }) => id).sort((a, b) => a - b),
    formed: known.formed,
    topics: [...new Set(found.flatMap(({ topics }) => topics))].sort(),
  };
  return { single, cluster };
}

interface Identity {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly formed: boolean;
  readonly lastStart: Partial<StartRecord> | undefined;
}

/** Reads which cluster a data directory belongs to; undefined if it is none, or damaged. */
export async function readIdentity(disk: Disk, directory: string): Promise<Identity | undefined> {
  try {
    const text = new TextDecoder().decode(await readWholeFile(disk, `${directory}/broker.json`));
    const { clusterId, nodeId, formed, lastStart } = JSON.parse(text);
    return typeof clusterId === 'string' ? { clusterId, nodeId, formed: formed === true, lastStart } : undefined;
  } catch {
    return undefined;
  }
}

async function topicsIn(disk: Disk, directory: string): Promise<readonly string[]> {
  return (await namesIn(disk, `${directory}/topics`)).filter((name) => !name.startsWith('__'));
}

async function namesIn(disk: Disk, directory: string): Promise<readonly string[]> {
  try {
    return (await disk.list(directory)).map(({ name }) => name);
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    return [];
  }
}
