import { expect, it } from 'vitest';
import { DirectWrites } from './direct-writes.ts';

/** A disk whose writes take as long as a test says. */
class Bench {
  nowMs = 1_000_000;
  pendingMs = 0;
  readonly turns: (() => void)[] = [];
  readonly writes = new DirectWrites({
    nowMs: () => this.nowMs,
    nextTurn: (call) => void this.turns.push(call),
    pendingMs: () => this.pendingMs,
  });

  write(tookMs = 0.01, sizeBytes = 1000, written = sizeBytes): boolean {
    return this.writes.tryWrite(sizeBytes, () => {
      this.nowMs += tookMs;
      return written;
    });
  }

  turn(): void {
    for (const call of this.turns.splice(0)) call();
  }
}

it('are made while they are quick and small', () => {
  const bench = new Bench();
  expect([bench.write(), bench.write(0.01, 64 * 1024), bench.write(0.01, 64 * 1024 + 1)]).toEqual([true, true, false]);
});

it('take two milliseconds of a turn at most', () => {
  const bench = new Bench();
  expect([bench.write(1), bench.write(1), bench.write(1)]).toEqual([true, true, false]);
  bench.turn();
  expect(bench.write(1)).toBe(true);
});

it('wait for the next turn when others have used up this one, but not for a slow disk', async () => {
  const bench = new Bench();
  expect(bench.writes.isPostponed(1000)).toBe(false);
  bench.write(2);
  expect([bench.writes.isPostponed(1000), bench.writes.isPostponed(64 * 1024 + 1)]).toEqual([true, false]);
  const next = bench.writes.nextTurn();
  expect(bench.writes.nextTurn()).toBe(next);
  bench.turn();
  await next;
  expect(bench.write()).toBe(true);
  bench.write(2);
  bench.pendingMs = 51;
  expect(bench.writes.isPostponed(1000)).toBe(false);
});

it('go on after single waits, which a busy processor causes too', () => {
  const bench = new Bench();
  for (let second = 0; second < 100; second++) {
    bench.turn();
    expect(bench.write(19)).toBe(true);
    bench.nowMs += 1000;
  }
});

it('pause when the system makes them wait, longer each time, and go on when the disk keeps up again', () => {
  const bench = new Bench();
  const pauses: number[] = [];
  for (let slow = 0; slow < 9; slow++) {
    bench.turn();
    expect(bench.write(150)).toBe(true);
    const fromMs = bench.nowMs;
    for (bench.turn(); !bench.write(); bench.turn()) bench.nowMs += 1000;
    pauses.push(Math.round((bench.nowMs - fromMs) / 1000));
  }
  expect(pauses).toEqual([1, 2, 4, 8, 16, 32, 64, 64, 64]);
  bench.nowMs += 100_000;
  bench.turn();
  bench.write(150);
  bench.turn();
  bench.nowMs += 1000;
  expect(bench.write()).toBe(true);
});

it('leave the disk alone while another call has been pending for long', () => {
  const bench = new Bench();
  bench.pendingMs = 51;
  expect(bench.write()).toBe(false);
  bench.pendingMs = 50;
  expect(bench.write()).toBe(true);
});

it('are repeated by a thread if they are short or fail', () => {
  const bench = new Bench();
  expect(bench.write(0.01, 1000, 999)).toBe(false);
  const fails = (): number => {
    throw new Error('ENOSPC');
  };
  expect(bench.writes.tryWrite(10, fails)).toBe(false);
});
