import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

/** The flags belong to the process, so each case has its own. An event loop that is always active seems to wait for a core. */
function run(body: string, ...flags: string[]): unknown {
  const program = `
    import { setTimeout as pause } from 'node:timers/promises';
    import { cachedDataVersionTag } from 'node:v8';
    import { optimizeEarly } from '${new URL('optimize-early.ts', import.meta.url)}';
    import { isV8FlagOn, withInitialV8Flags } from '${new URL('v8-flags.ts', import.meta.url)}';
    let active = 0;
    let isStarved = true;
    performance.eventLoopUtilization = () => ({ active: (active += isStarved ? 1000 : 0) });
    const initialTag = cachedDataVersionTag();
    optimizeEarly();
    console.log(JSON.stringify(await (async () => { ${body} })()));`;
  const options = [...flags, '--allow-natives-syntax', '--input-type=module', '--eval', program];
  return JSON.parse(execFileSync(process.execPath, options, { encoding: 'utf8', timeout: 60_000 }));
}

it('uses only Maglev during a shortage, and TurboFan for the same function after it', () => {
  const body = `
    const hot = (value) => value * 2 + Math.sqrt(value);
    const call = () => new Float64Array(20_000).fill(3).forEach(hot);
    call();
    const during = [%ActiveTierIsMaglev(hot), %ActiveTierIsTurbofan(hot)];
    isStarved = false;
    while (!%ActiveTierIsTurbofan(hot)) await pause(1).then(call);
    return during;`;
  expect(run(body, '--no-concurrent-recompilation')).toEqual([true, false]);
});

it('can restore the flags that cached code needs', () => {
  const body =
    'return [withInitialV8Flags(cachedDataVersionTag), cachedDataVersionTag()].map((tag) => tag === initialTag);';
  expect(run(body)).toEqual([true, false]);
});

it('never switches TurboFan on against the command line', () => {
  expect(run(`return withInitialV8Flags(() => isV8FlagOn('turbofan'));`, '--no-turbofan')).toBe(false);
});
