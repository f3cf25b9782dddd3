import {
  ConfChangeTransition,
  type ConfChangeType,
  createConfState,
  createMessage,
  createRaft,
  EntryType,
  emptyBytes,
  type MemoryStorage,
  type Message,
  nodeId,
  type Raft,
  type RaftOptions,
} from '@streambus/raft';
import type { MemoryNode } from '@streambus/raft/testing';
import { type Logger, silentLogger } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';

export const members = (...ids: number[]) => createConfState(ids.map(nodeId));
export const normal = { type: EntryType.normal, data: Uint8Array.of(1) };

export function change(type: ConfChangeType, ...ids: number[]) {
  const changes = ids.map((id) => ({ type, nodeId: nodeId(id) }));
  return { transition: ConfChangeTransition.auto, changes, context: emptyBytes };
}

export function start(storage: MemoryStorage, options: Partial<RaftOptions> = {}, logger: Logger = silentLogger): Raft {
  const timeouts = { electionTimeoutTicks: 10, heartbeatTimeoutTicks: 1 };
  return createRaft({ id: nodeId(1), ...timeouts, ...options }, { storage, random: createSeededRandom(1), logger });
}

/** Steps a message into a node, and returns the messages that it sends. */
export function exchange(node: MemoryNode, fields: Parameters<typeof createMessage>[0]): readonly Message[] {
  node.raft.step(createMessage({ to: node.id, ...fields }));
  return node.raft.hasReady() ? node.processReady() : [];
}
