import { showValue } from '@streambus/runtime';
import { invalid } from '../support/errors/client-error.ts';
import type { ClusterLink } from './cluster-link.ts';

/** The link of each client. The key is its `admin`, which a copy or a wrapper of the client shares. */
export const links: WeakMap<object, ClusterLink> = new WeakMap();

/** For functions that take a client as an argument. @throws ClientError `CLIENT_INVALID` */
export function linkOf(cluster: { readonly admin: object }): ClusterLink {
  const link = links.get(cluster?.admin);
  if (link === undefined) throw invalid(`the cluster is ${showValue(cluster)}; it must be the result of connect()`);
  return link;
}
