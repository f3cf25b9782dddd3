import { type DiskReport, describeDisks } from '@streambus/broker-api';
import { fallbackTo } from '@streambus/runtime';
import type { ClusterClient } from './cluster-client.ts';

/** Reads the reports of all brokers' disks, also without a controller. An earlier version gives none. */
export async function readDiskReports(cluster: ClusterClient): Promise<readonly DiskReport[]> {
  const response = await cluster.call('any', describeDisks, {}).catch(fallbackTo(undefined));
  return response?.disks ?? [];
}
