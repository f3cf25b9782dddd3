import { nodeId, noNode } from '@streambus/raft';
import { silentLogger } from '@streambus/runtime';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import type { Introduction } from '../messages/introduction.ts';
import { createKnownPeersInMemory, openKnownPeers } from '../storage/known-peers.ts';
import { AddressExchange } from './address-exchange.ts';
import { Introductions } from './introductions.ts';

const ids = [nodeId(1), nodeId(2)] as const;

/** Two nodes on one connection, and what they say; a node that has not begun hears nothing. */
class Pair {
  readonly said: string[] = [];
  readonly introduced: number[] = [];
  readonly #running = new Map<number, Introductions>();

  begin(id: number, storageId: string, knownPeers = createKnownPeersInMemory()): Introductions {
    const self = nodeId(id);
    const introductions = new Introductions({
      self,
      storageId,
      knownPeers,
      isMember: () => true,
      isRemoved: () => false,
      removedAt: () => undefined,
      applied: () => 0,
      onRemoved: () => {},
      isNew: () => false,
      addresses: new AddressExchange(),
      logger: silentLogger,
      send: (to, introduction) => this.#deliver(self, to, introduction),
      onIntroduced: () => this.introduced.push(id),
      onRefused: () => {},
      onForeign: () => {},
      firstVoters: [],
      leader: () => noNode,
      promised: () => '',
      newMark: () => 'mark',
    });
    this.#running.set(id, introductions);
    introductions.onUp(nodeId(3 - id));
    return introductions;
  }

  /** Whether each hears the other, and knows that it is heard. */
  get complete(): boolean {
    return ids.every((id) => this.#running.get(id)?.isIntroduced(nodeId(3 - id)) === true);
  }

  #deliver(from: number, to: number, introduction: Introduction): void {
    this.said.push(`${from} ${introduction.type}`);
    queueMicrotask(() => this.#running.get(to)?.receive(nodeId(from), introduction));
  }
}

/** Until nobody says anything any more. */
async function settle(pair: Pair): Promise<void> {
  for (let said = -1; said < pair.said.length;) {
    said = pair.said.length;
    await new Promise((resolve) => setImmediate(resolve));
  }
}

describe('introductions', () => {
  it('accept the new storage of a peer that was removed while its first introduction was being stored', async () => {
    const pair = new Pair();
    const knownPeers = await openKnownPeers(createMemoryDisk(), '/peers');
    const introductions = pair.begin(1, 'a', knownPeers);
    const introduce = (storageId: string, marks: readonly string[]): void =>
      introductions.receive(nodeId(2), { type: 'introduce', storageId, hasAccepted: true, marks });
    introduce('old', ['5:mark']);
    await knownPeers.forget(2, 7);
    await expect.poll(() => pair.said).toEqual(['1 introduce', '1 accept']);
    // New storage has no mark yet.
    for (const responses of [3, 4]) {
      introduce('new', []);
      await expect.poll(() => pair.said.length).toBe(responses);
    }
    expect(pair.said.slice(2)).toEqual(['1 accept', '1 accept']);
  });

  it('two nodes that start at once receive each other’s introduction', async () => {
    const pair = new Pair();
    pair.begin(1, 'a');
    pair.begin(2, 'b');
    await settle(pair);
    expect(pair.complete).toBe(true);
    expect(pair.introduced.sort()).toEqual([1, 2]);
  });

  it.each(ids)('node %d receives the introduction if it starts later on an existing connection', async (late) => {
    const pair = new Pair();
    pair.begin(3 - late, 'a');
    await settle(pair);
    pair.begin(late, 'b');
    await settle(pair);
    expect(pair.complete).toBe(true);
  });

  it('a node that restarts on the same connection receives the introduction', async () => {
    const pair = new Pair();
    pair.begin(1, 'a');
    pair.begin(2, 'b');
    await settle(pair);
    pair.begin(2, 'b');
    await settle(pair);
    expect(pair.complete).toBe(true);
  });

  it('end: at most two introductions of each and their acceptances', async () => {
    const pair = new Pair();
    pair.begin(1, 'a');
    pair.begin(2, 'b');
    await settle(pair);
    expect(pair.said.length).toBeLessThanOrEqual(8);
  });

  it('one that cannot be written down is tried again, and heard when it can', async () => {
    let full = true;
    const knownPeers = createKnownPeersInMemory();
    const said: string[] = [];
    const introductions = new Introductions({
      self: nodeId(1),
      storageId: 'a',
      isMember: () => true,
      isRemoved: () => false,
      removedAt: () => undefined,
      applied: () => 0,
      onRemoved: () => {},
      isNew: () => false,
      addresses: new AddressExchange(),
      knownPeers: {
        ...knownPeers,
        async remember(peer, storageId) {
          if (full) throw new Error('no space');
          await knownPeers.remember(peer, storageId);
        },
      },
      logger: silentLogger,
      send: (_to, { type }) => said.push(type),
      onIntroduced: () => {},
      onRefused: () => {},
      onForeign: () => {},
      firstVoters: [],
      leader: () => noNode,
      promised: () => '',
      newMark: () => 'mark',
    });
    const peer = nodeId(2);
    const pass = async (ticks: number): Promise<void> => {
      for (let left = ticks; left > 0; left--) introductions.onTick();
      await new Promise((resolve) => setImmediate(resolve));
    };
    introductions.onUp(peer);
    introductions.receive(peer, { type: 'introduce', storageId: 'b', hasAccepted: true });
    await pass(0);
    await pass(100);
    expect([introductions.hears(peer), said]).toEqual([false, ['introduce']]);
    full = false;
    await pass(100);
    expect([introductions.hears(peer), said]).toEqual([true, ['introduce', 'accept']]);
  });
});
