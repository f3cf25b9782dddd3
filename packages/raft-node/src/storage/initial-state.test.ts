import { expect, it } from 'vitest';
import { SteppedDisk } from '../../test/fixtures/stepped-disk.ts';
import { decode, encode } from '../../test/journal.ts';
import { SessionedStateMachine } from '../sessions/sessioned-state-machine.ts';
import { readChecksummedLine } from './checksummed-line.ts';
import { InitialState } from './initial-state.ts';

function rig(isPersistent: boolean | undefined) {
  const stepped = new SteppedDisk({ directories: ['/raft'] });
  let runs = 0;
  /** One run, which finds and leaves these states. @returns the state to which it applies the log, and its warnings */
  async function run(found: string, left = found, hasSnapshot = false): Promise<[string, number]> {
    let state = found;
    let warnings = 0;
    const machine = new SessionedStateMachine({
      ...(isPersistent !== undefined && { isPersistent }),
      apply: () => new Uint8Array(),
      snapshot: () => [encode(state.slice(0, 1)), encode(state.slice(1))],
      restore(bytes) {
        state = decode(bytes);
      },
    });
    const initial = new InitialState({ disk: stepped.disk, directory: '/raft', machine, report: () => warnings++ });
    await stepped.inOrder(() => initial.open(runs++ > 0));
    const base = state;
    state = left;
    await stepped.inOrder(() => initial.close(hasSnapshot));
    if (!hasSnapshot) stepped.crash();
    return [base, warnings];
  }
  return { stepped, run };
}

it.each([
  [true, 'b.', 'a.', 0],
  [true, 'c.', 'a.', 0],
  [false, 'b.', 'b.', 0],
  [undefined, 'a.', 'a.', 0],
  [undefined, 'b.', 'a.', 1],
  [undefined, 'c.', 'c.', 1],
])(
  'with isPersistent %s, a state that went from a. to b. and is found as %s becomes %s',
  async (isPersistent, found, base, warnings) => {
    const { stepped, run } = rig(isPersistent);
    await run('a.', 'b.');
    expect(await run(found, base)).toEqual([base, warnings]);
    expect(await run(found, base, true)).toEqual([base, warnings]);
    expect(await stepped.names()).toEqual([]);
  },
);

it.each([
  [true, 2 ** 20 + 2],
  [undefined, 1],
])('with isPersistent %s, an initial state above 1 MiB is reset to %i bytes', async (isPersistent, length) => {
  const { run } = rig(isPersistent);
  await run('a'.repeat(2 ** 20 + 2), 'b');
  expect((await run('b'))[0].length).toBe(length);
});

it('records a state by its size and CRC32C, which later versions compare', async () => {
  const { stepped, run } = rig(undefined);
  await run('ab', '123456789');
  expect(await readChecksummedLine(stepped.memory, '/raft/initial-state')).toEqual({
    pieces: ['YQ==', 'Yg=='],
    left: '9:e3069283',
  });
});
