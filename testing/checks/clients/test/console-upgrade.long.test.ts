import { buildRelease, makeTemporaryDirectory, skipMissing, startBrokerProcesses } from '@streambus-testing/harness';
import { expect, it } from 'vitest';

it('during an upgrade the console says which brokers do not respond to it, and their logs stay short', async (context) => {
  // The last release without a console.
  const previous = await buildRelease('4ebdeab2').catch((thrown: unknown) => skipMissing(context, thrown));
  await using directory = await makeTemporaryDirectory();
  const complaints = new Map<number, number>();
  await using cluster = await startBrokerProcesses({
    dataDir: directory.path,
    readyTimeoutMs: 120_000,
    binary: (id) => (id === 1 ? undefined : previous),
    onStderr: (id, text) =>
      complaints.set(
        id,
        (complaints.get(id) ?? 0) + text.split(/cannot (?:answer|handle) a request of another broker/).length - 1,
      ),
  });
  const get = async (path: string): Promise<Record<string, unknown>> =>
    (await fetch(`${cluster.of(1).adminUrl}/api/v1${path}`)).json() as Promise<Record<string, unknown>>;
  for (let time = 0; time < 20; time++) {
    expect(await get('/groups')).toMatchObject({ groups: [], total: 0, next: null, unavailable: [2, 3] });
    expect(await get('/topic-figures')).toEqual({ topics: [], total: 0, next: null });
    expect(await get('/cluster')).toMatchObject({
      brokers: [{ id: 1 }, { id: 2, disk: null }, { id: 3, disk: null }],
    });
  }
  expect(await get('/brokers/2/settings')).toMatchObject({
    error: { message: expect.stringMatching(/^broker 2 .*earlier version/) },
  });
  expect([complaints.get(2) ?? 0, complaints.get(3) ?? 0].every((count) => count <= 3)).toBe(true);
}, 300_000);
