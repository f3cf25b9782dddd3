import { setTimeout as sleep } from 'node:timers/promises';
import { runOrThrow } from '@streambus-testing/harness';
import type { Broker } from './brokers.ts';
import type { Machines } from './machines.ts';
import { clientsId } from './plan.ts';

export interface Target {
  readonly machines: Machines;
  readonly victim: Broker;
  /** The other brokers. The first is not the controller. */
  readonly peerIds: readonly number[];
}

type Heal = () => unknown;

/** The break is as long as one write of a cloud disk, so each write waits for the next break. */
const slowWrites = { haltedMs: 50, breakMs: 1 };

/** Each begins a fault, and returns what ends it. */
export const incidents = {
  none: () => () => {},
  stop: ({ victim }) => endProcess(victim, 'SIGTERM'),
  crash: ({ victim }) => endProcess(victim, 'SIGKILL'),
  'disk-bursts': ({ machines, victim }) => freezeDiskInBursts(machines, victim.id),
  'disk-steady'({ machines, victim }) {
    const disk = machines.diskOf(victim.id);
    if (!('suspend' in disk)) throw new Error('disk-steady needs cloud disks');
    return inBursts(disk.suspend, disk.resume, slowWrites.haltedMs, slowWrites.breakMs);
  },
  starved: ({ victim }) =>
    inBursts(
      () => victim.signal('SIGSTOP'),
      () => victim.signal('SIGCONT'),
    ),
  /** The receiver drops the packets, because a sender's TCP would learn of its own drops. */
  async lossy({ machines, victim, peerIds }) {
    const ids = [victim.id, ...peerIds, clientsId];
    const nft = (id: number, script: string) => runOrThrow('ip', ...machines.inside(id, 'nft', script));
    const rule = (id: number): string =>
      `ip saddr ${id === victim.id ? '!=' : '=='} ${machines.hostOf(victim.id)} numgen random mod 10 == 0 drop`;
    const chain = 'add table ip loss; add chain ip loss in { type filter hook input priority 0; }';
    await Promise.all(ids.map((id) => nft(id, `${chain}; add rule ip loss in ${rule(id)}`)));
    return () => Promise.all(ids.map((id) => nft(id, 'delete table ip loss')));
  },
  'cut-link': (target) => cutOff(target, target.peerIds.slice(0, 1)),
  silent: (target) => cutOff(target, [...target.peerIds, clientsId]),
  'cut-peers': (target) => cutOff(target, target.peerIds),
  'cut-clients': (target) => cutOff(target, [clientsId]),
} satisfies Record<string, (target: Target) => Heal | Promise<Heal>>;

export type IncidentName = keyof typeof incidents;

function endProcess(victim: Broker, signal: NodeJS.Signals): Heal {
  victim.signal(signal);
  return () => victim.restart();
}

export function freezeDiskInBursts(machines: Machines, id: number, frozenMs?: number): Heal {
  const { path } = machines.diskOf(id);
  return inBursts(
    () => runOrThrow('fsfreeze', '--freeze', path),
    () => runOrThrow('fsfreeze', '--unfreeze', path),
    frozenMs,
  );
}

/** Halts something again and again, with short breaks. */
function inBursts(halt: () => unknown, resume: () => unknown, haltedMs = 400, breakMs = 50): Heal {
  let isHealed = false;
  const repeat = async (): Promise<void> => {
    while (!isHealed) {
      await halt();
      await sleep(haltedMs);
      await resume();
      await sleep(breakMs);
    }
  };
  const ended = repeat();
  // The caller gets the error when it heals, and can then clean up.
  ended.catch(() => {});
  return () => {
    isHealed = true;
    return ended;
  };
}

function cutOff({ machines: { network }, victim }: Target, otherIds: readonly number[]): Heal {
  for (const id of otherIds) {
    network.cut(victim.id, id);
    network.cut(id, victim.id);
  }
  return () => network.heal();
}
