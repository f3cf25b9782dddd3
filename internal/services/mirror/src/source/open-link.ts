import { nodePorts } from '@streambus/client/parts';
import { connectionOf, type MirrorDefinition } from '../definition/mirror-definition.ts';
import type { MirrorDependencies } from '../ports/dependencies.ts';
import { SourceCluster } from './source-cluster.ts';
import { SourceLink } from './source-link.ts';

/** Connects to the cluster of a mirror. Returns at once. @throws ClientError `CLIENT_INVALID` */
export function openSource(
  definition: MirrorDefinition,
  { clock, random, logger }: Pick<MirrorDependencies, 'clock' | 'random' | 'logger'>,
): SourceCluster {
  const { brokers, client } = connectionOf(definition);
  return new SourceCluster(new SourceLink(brokers, client, { ...nodePorts(client.tls, logger), clock, random }));
}
