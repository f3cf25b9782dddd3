import { assert } from '@streambus/runtime';
import type { SeededRandom } from '@streambus/runtime/testing';
import type { Member } from '../cluster/member.ts';
import type { SimulatedNetwork } from '../network/simulated-network.ts';
import type { Machine } from '../network/socket.ts';
import { pick } from '../setup/pick.ts';
import type { LastingFaultKind } from '../setup/sick-kinds.ts';
import type { World } from '../world/world.ts';

/** A broker and the machines around it. */
export interface FaultTarget {
  readonly world: World;
  readonly network: SimulatedNetwork;
  readonly random: SeededRandom;
  readonly victim: Member;
  /** The other brokers. A single link is cut to the first of them. */
  readonly peers: readonly Member[];
  readonly clients: readonly Machine[];
}

/** A fault that stays until it is healed. */
export interface LastingFault {
  readonly severity?: string;
  heal(): void;
}

const burstsMs = [200, 400, 400, 800];
const betweenBurstsMs = 50;

export const lastingFaults: Readonly<Record<LastingFaultKind, (target: FaultTarget) => LastingFault>> = {
  stop({ world, victim }) {
    const { life } = victim;
    assert(life?.subject.type === 'brokers', 'only a running broker is stopped');
    const { broker } = life.subject;
    const exit = (): boolean => {
      if (victim.life === life) victim.kill('none');
      return false;
    };
    life.started = false;
    life.process.wakeAfter(1, 'input', () => void broker.close().then(() => world.after(0, exit)));
    return { heal: () => victim.boot() };
  },
  crash({ victim }) {
    victim.kill('none');
    return { heal: () => victim.boot() };
  },
  'disk-bursts': ({ world, random, victim }) =>
    inBursts(world, pick(random, burstsMs), betweenBurstsMs, () => stallDisk(victim)),
  'disk-steady': ({ random, victim }) => delaySyncs(victim, pick(random, [100, 200, 500, 1000, 2000])),
  starved: ({ world, random, victim }) =>
    inBursts(world, pick(random, burstsMs), betweenBurstsMs, () => holdProcess(victim)),
  lossy(target) {
    const percent = pick(target.random, [10, 10, 20]);
    const links = directions(target.victim, allOthers(target)).map(([from, to]) => target.network.link(from, to));
    const lose = (perMille: number): void => {
      for (const link of links) link.lossPerMille = perMille;
    };
    lose(10 * percent);
    return { severity: `${percent} %`, heal: () => lose(0) };
  },
  'cut-link': (target) => ({
    severity: `to broker ${target.peers[0]?.id}`,
    ...cutOff(target, machinesOf(target.peers.slice(0, 1))),
  }),
  silent: (target) =>
    target.random.below(3) === 0
      ? { severity: 'a frozen process', ...holdProcess(target.victim) }
      : { severity: 'no packets', ...cutOff(target, allOthers(target)) },
  'cut-peers': (target) => cutOff(target, machinesOf(target.peers)),
  'cut-clients': (target) => cutOff(target, target.clients),
};

export function holdProcess({ process }: Member): LastingFault {
  process?.hold();
  return { heal: () => process?.release() };
}

export function stallDisk({ disk }: Member): LastingFault {
  disk.stall();
  return { heal: () => disk.resume() };
}

export function delaySyncs({ disk }: Member, delayMs: number): LastingFault {
  disk.syncDelayUs += delayMs * 1000;
  return {
    severity: `${delayMs} ms a sync`,
    heal() {
      disk.syncDelayUs -= delayMs * 1000;
    },
  };
}

/** Injects a fault for `burstMs`, heals it for `gapMs`, and repeats that. */
export function inBursts(world: World, burstMs: number, gapMs: number, inject: () => LastingFault): LastingFault {
  let burst: LastingFault | undefined;
  const toggle = (): boolean => {
    burst?.heal();
    burst = burst === undefined ? inject() : undefined;
    next = world.after((burst === undefined ? gapMs : burstMs) * 1000, toggle);
    return false;
  };
  let next = world.after(0, toggle);
  return {
    severity: `${burstMs} of every ${burstMs + gapMs} ms`,
    heal() {
      next.cancelled = true;
      burst?.heal();
    },
  };
}

/** Both directions between a broker and each of some machines. */
export function directions({ machine }: Member, others: readonly Machine[]): (readonly [Machine, Machine])[] {
  return others.flatMap((other) => [[machine, other] as const, [other, machine] as const]);
}

export function machinesOf(members: readonly Member[]): Machine[] {
  return members.map(({ machine }) => machine);
}

function allOthers({ peers, clients }: FaultTarget): Machine[] {
  return [...machinesOf(peers), ...clients];
}

function cutOff({ network, victim }: FaultTarget, others: readonly Machine[]): LastingFault {
  const cuts = directions(victim, others);
  for (const [from, to] of cuts) network.cut(from, to);
  return {
    heal() {
      for (const [from, to] of cuts) network.mend(from, to);
    },
  };
}
