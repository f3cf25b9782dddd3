import { createManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { CachedCredentials, type Credentials } from './credentials.ts';

// Vitest fails the run on an unhandled rejection, which would end a broker.
it('survives a failed renewal during which a second request was rejected', async () => {
  const clock = createManualClock();
  const expired: Credentials = { accessKeyId: 'old', secretAccessKey: 'secret' };
  const renewal = Promise.withResolvers<Credentials>();
  const results = [Promise.resolve(expired), renewal.promise, Promise.resolve({ ...expired, accessKeyId: 'new' })];
  const credentials = new CachedCredentials(async () => results.shift(), clock);
  await credentials.get();
  credentials.invalidate(expired);
  await clock.settle();
  const renewing = credentials.get();
  credentials.invalidate(expired);
  renewal.reject(new Error('STS is unavailable'));
  await expect(renewing).rejects.toThrow('STS is unavailable');
  await clock.settle();
  expect(await credentials.get()).toMatchObject({ accessKeyId: 'new' });
});

/** Loads credentials that expire in ten minutes. Each later load waits until the test ends it. */
async function loadTemporary() {
  const clock = createManualClock();
  const old: Credentials = { accessKeyId: 'old', secretAccessKey: 'secret', expiresMs: clock.wallTimeMs() + 600_000 };
  const loads: PromiseWithResolvers<Credentials>[] = [];
  const credentials = new CachedCredentials(() => {
    const load = Promise.withResolvers<Credentials>();
    if (loads.push(load) === 1) load.resolve(old);
    return load.promise;
  }, clock);
  await credentials.get();
  const fail = (): Promise<void> => {
    loads.at(-1)?.reject(new Error('STS is unavailable'));
    return clock.settle();
  };
  return { clock, old, loads, credentials, fail };
}

it('uses the old credentials while an early renewal hangs or fails, and retries it', async () => {
  const { clock, old, loads, credentials, fail } = await loadTemporary();
  await clock.advance(301_000);
  const during = credentials.get();
  await fail();
  expect([await during, await credentials.get()]).toEqual([old, old]);
  expect(loads).toHaveLength(2);

  await clock.advance(10_000);
  expect(await credentials.get()).toBe(old);
  loads[2]?.resolve({ accessKeyId: 'new', secretAccessKey: 'secret' });
  await clock.settle();
  expect(await credentials.get()).toMatchObject({ accessKeyId: 'new' });
});

it('keeps unexpired credentials if the reload after a denied request fails', async () => {
  const { clock, old, loads, credentials, fail } = await loadTemporary();
  await clock.advance(10_000);
  credentials.scheduleRefresh(old);
  await clock.settle();
  const during = credentials.get();
  await fail();
  expect([await during, await credentials.get()]).toEqual([old, old]);
  expect(loads).toHaveLength(2);
});

it('reports the failure of a renewal once the credentials have expired', async () => {
  const { clock, credentials, fail } = await loadTemporary();
  await clock.advance(599_000);
  await credentials.get();
  await fail();
  await clock.advance(1_000);
  const refused = expect(credentials.get()).rejects.toThrow('STS is unavailable');
  await fail();
  await refused;
});
