import type { ClusterLink } from '../cluster/cluster-link.ts';

/** Reloads cached topics, which another client may have grown or recreated since. @throws ClientError */
export async function refreshCached(link: ClusterLink, names: readonly string[]): Promise<void> {
  const cached = names.find((name) => link.view.topic(name) !== undefined);
  if (cached !== undefined) await link.retry(`find the topic ${cached}`, () => link.refresh());
}
