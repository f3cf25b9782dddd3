import type { NodeId } from '../api/options.ts';
import { type Hello, protocolVersion, type Refusal } from '../wire/hello.ts';

/** The local values that a peer's hello is checked against. */
export interface LocalNode {
  readonly clusterId: string;
  readonly nodeId: NodeId;
}

/** The checks that both sides make. @returns the reason for a refusal; undefined when the hello is valid */
export function checkHello(hello: Hello, self: LocalNode): Refusal | undefined {
  if (hello.minVersion > protocolVersion || hello.maxVersion < protocolVersion) {
    return refuse(
      'version',
      `versions ${hello.minVersion} to ${hello.maxVersion}; version ${protocolVersion} is spoken`,
    );
  }
  return checkIdentity(hello, self);
}

export function checkIdentity(
  hello: Pick<Hello, 'clusterId' | 'nodeId' | 'meantNodeId'>,
  self: LocalNode,
): Refusal | undefined {
  if (hello.clusterId !== self.clusterId) {
    return refuse('wrong-cluster', `cluster '${hello.clusterId}'; this is cluster '${self.clusterId}'`);
  }
  if (hello.nodeId === self.nodeId) return refuse('self', `node ${hello.nodeId} is this node's own id`);
  if (hello.meantNodeId !== self.nodeId) {
    return refuse('wrong-node', `meant for node ${hello.meantNodeId}; this is node ${self.nodeId}`);
  }
  return undefined;
}

/** The additional checks of the dialler. */
export function checkHelloResponse(hello: Hello, self: LocalNode, meant: NodeId): Refusal | undefined {
  const refusal = checkHello(hello, self);
  if (refusal !== undefined) return refusal;
  if (hello.nodeId !== meant)
    return refuse('wrong-node', `node ${hello.nodeId} answered where node ${meant} was meant`);
  return undefined;
}

/** The decision about a hello from a peer that is already connected. */
export type DuplicateDecision = 'replace' | 'duplicate';

/**
 * Decides about a hello from a peer that is already connected. It replaces the connection if the peer has restarted, or
 * if the same process dials again, because then it has lost the first connection. Another process with the same id is
 * refused.
 */
export function compareWithConnected(hello: Hello, connected: Hello): DuplicateDecision {
  if (hello.incarnation > connected.incarnation) return 'replace';
  if (hello.incarnation < connected.incarnation) return 'duplicate';
  return isSameProcess(hello, connected) ? 'replace' : 'duplicate';
}

/** Whether both hellos come from the same process. */
export function isSameProcess(one: Hello, other: Hello): boolean {
  return sameBytes(one.instance, other.instance);
}

/** Whether the hello comes from a later run of the peer than the connected one. */
export function isRestarted(hello: Hello, connected: Hello): boolean {
  return hello.incarnation > connected.incarnation;
}

function refuse(reason: Refusal['reason'], detail: string): Refusal {
  return { reason, detail };
}

function sameBytes(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length && one.every((byte, at) => byte === other[at]);
}
