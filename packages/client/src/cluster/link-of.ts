import type { ClusterLink } from './cluster-link.ts';

/**
 * The link of each client, for functions that take a client as an argument. The key is its `admin`, which a copy or a
 * wrapper of the client shares.
 */
export const links: WeakMap<object, ClusterLink> = new WeakMap();
