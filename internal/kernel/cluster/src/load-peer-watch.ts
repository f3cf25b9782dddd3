/** The classes with which brokers watch each other. A single broker does not load them. */
export type PeerWatch = typeof import('./peer-watch.ts');

let loading: Promise<PeerWatch> | undefined;

/** Later calls wait for no I/O, which keeps simulations deterministic. */
export function loadPeerWatch(): Promise<PeerWatch> {
  loading ??= import('./peer-watch.ts');
  return loading;
}
