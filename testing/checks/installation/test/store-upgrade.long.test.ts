import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as current from '@streambus/raft-node';
import { checkoutRelease, freePort, lastRelease, makeTemporaryDirectory } from '@streambus-testing/harness';
import { expect, it, vi } from 'vitest';

interface User {
  readonly email: string;
  readonly untilMs?: number;
}

interface Member {
  readonly store: current.Store;
  readonly users: current.Table<User>;
}

const ids = [1, 2, 3];
const wait = { timeout: 60_000 };
const indexed = current.defineTable<User>({
  name: 'users',
  indexes: { email: (user) => user.email },
  expiresAt: (user) => user.untilMs,
});

/** Inserts a user unless the email is taken. An old node scans, since 0.3.0 has no index. @returns whether it did */
function signUp({ store, users }: Member, key: string, email: string): Promise<boolean> {
  return store.transact((tx) => {
    const isTaken =
      users === indexed
        ? tx.list(users, { index: 'email', equals: email }).length > 0
        : tx.list(users).some(({ value }) => value.email === email);
    if (!isTaken) tx.set(users, key, { email });
    return !isTaken;
  });
}

const cases = (['ca780700', lastRelease] as const).flatMap((release) => [
  { release, from: 'the log', snapshotAfterEntries: 20_000 },
  { release, from: 'snapshots', snapshotAfterEntries: 20 },
]);

it.each(cases)('a store keeps values unique beside $release, and is rolled back from $from', async (scenario) => {
  const { release, snapshotAfterEntries } = scenario;
  const entry = join(await checkoutRelease(release), 'packages/raft-node/src/index.ts');
  const old: Pick<typeof current, 'startStore' | 'defineTable'> = await import(pathToFileURL(entry).href);
  await using directory = await makeTemporaryDirectory();
  await using stores = new AsyncDisposableStack();
  const peers: Record<number, string> = {};
  for (const id of ids) peers[id] = `127.0.0.1:${await freePort()}`;
  const members = new Map<number, Member>();
  const member = (id: number): Member => members.get(id) ?? expect.unreachable();
  const expected: Record<string, User> = {};
  let emails = 0;

  async function deploy(nodeId: number, version: 'old' | 'new'): Promise<void> {
    await members.get(nodeId)?.store.stop();
    const options = {
      clusterId: 'upgrade',
      nodeId,
      peers,
      directory: `${directory.path}/${nodeId}`,
      snapshotAfterEntries,
    };
    const store = await (version === 'old'
      ? old.startStore(options)
      : current.startStore({ ...options, tables: [indexed], expiryGraceMs: 100, whenEmpty: 'enroll' }));
    const users = version === 'old' ? old.defineTable<User>({ name: 'users' }) : indexed;
    members.set(nodeId, { store: stores.use(store), users });
  }

  async function expectRows(): Promise<void> {
    for (const { store, users } of members.values()) {
      const rows = await store.read((view) => view.list(users));
      expect(Object.fromEntries(rows.map(({ key, value }) => [key, value]))).toEqual(expected);
    }
  }

  /** All nodes try to take the same emails at once. */
  async function raceUnder(leader: number): Promise<void> {
    await vi.waitFor(() => member(leader).store.node.transferLeadership(leader), wait);
    const race = async (): Promise<void> => {
      const email = `${++emails}@example.com`;
      const results = await Promise.all(ids.map((id) => signUp(member(id), `${id}/${email}`, email)));
      expect(results.filter(Boolean), email).toHaveLength(1);
      expected[`${ids[results.indexOf(true)]}/${email}`] = { email };
    };
    for (let round = 0; round < 4; round++) await Promise.all([race(), race(), race()]);
    await expectRows();
  }

  for (const id of ids) await deploy(id, 'old');
  await raceUnder(1);
  for (const id of [1, 2]) {
    await deploy(id, 'new');
    await raceUnder(3);
    await raceUnder(id);
  }

  // A new leader deletes a row that the old node has written, and the old node applies that.
  const { store, users } = member(3);
  await store.transact((tx) => tx.set(users, 'guest', { email: 'guest@example.com', untilMs: Date.now() }));
  await expect.poll(() => store.local.get(users, 'guest'), wait).toBeUndefined();

  await deploy(3, 'new');
  await raceUnder(3);
  for (const id of ids) {
    await deploy(id, 'old');
    await expectRows();
    await raceUnder(id);
  }
});
