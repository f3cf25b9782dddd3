import { type ComplianceCase, requireEqual, requireThat } from '@streambus/runtime/testing';
import { ObjectStoreError, type ObjectStoreErrorCode } from '../store/errors.ts';
import type { ObjectStore } from '../store/object-store.ts';
import { requireConditions } from '../store/require-conditions.ts';

/** A store to test. It has no objects yet. */
export interface ObjectStoreSubject {
  readonly store: ObjectStore;
}

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const textOf = (content: Uint8Array): string => new TextDecoder().decode(content);

async function requireCode(promise: Promise<unknown>, code: ObjectStoreErrorCode): Promise<void> {
  const found = await promise.then(
    () => 'no error',
    (thrown: unknown) => (thrown instanceof ObjectStoreError ? thrown.code : String(thrown)),
  );
  requireEqual(found, code);
}

async function listed(store: ObjectStore, options: Parameters<ObjectStore['list']>[0] = {}): Promise<string[]> {
  const found: string[] = [];
  for await (const { objects, folders } of store.list(options)) {
    found.push(...[...objects.map(({ key }) => key), ...folders].sort());
  }
  return found;
}

function storeCase(name: string, run: (store: ObjectStore) => Promise<void>): ComplianceCase<ObjectStoreSubject> {
  return { name, run: ({ store }) => run(store) };
}

const partBytes = 5 * 1024 * 1024;

/** The behavior that every store must have. */
export const objectStoreCompliance: readonly ComplianceCase<ObjectStoreSubject>[] = [
  storeCase('put: replaces an object as a whole, get: returns it', async (store) => {
    await store.put('a/b', bytes('first, and longer'));
    const { sizeBytes } = await store.put('a/b', bytes('second'));
    const found = await store.get('a/b');
    requireEqual([textOf(found.bytes), found.sizeBytes, sizeBytes], ['second', 6, 6]);
    await store.put('empty', new Uint8Array(0));
    requireEqual((await store.get('empty')).bytes.length, 0);
  }),

  storeCase('put and get: share no memory with the caller', async (store) => {
    const body = Buffer.from('kept');
    await store.put('buffer', body);
    body.fill(0);
    (await store.get('buffer')).bytes.fill(0);
    requireEqual(textOf((await store.get('buffer')).bytes), 'kept');
  }),

  storeCase('get: a range, also beyond the end', async (store) => {
    await store.put('digits', bytes('0123456789'));
    const ranges = [
      [0, 1],
      [3, 7],
      [8, 20],
      [4, 4],
      [10, 12],
    ] as const;
    const found = await Promise.all(ranges.map(([from, to]) => store.get('digits', { from, to })));
    requireEqual(
      found.map((content) => textOf(content.bytes)),
      ['0', '3456', '89', '', ''],
    );
    requireEqual(found[1]?.sizeBytes, 10);
  }),

  storeCase('get and stat: an object that does not exist', async (store) => {
    await requireCode(store.get('none'), 'STORE_NOT_FOUND');
    requireEqual(await store.stat('none'), undefined);
    await store.remove(['none']);
  }),

  storeCase('put: writes only if the condition is met', async (store) => {
    await requireCode(store.put('once', bytes('0'), { ifEtag: '"0"' }), 'STORE_CONDITION_FAILED');
    const first = await store.put('once', bytes('1'), { ifAbsent: true });
    await requireCode(store.put('once', bytes('2'), { ifAbsent: true }), 'STORE_CONDITION_FAILED');
    requireEqual(textOf((await store.get('once')).bytes), '1');
    requireEqual((await store.stat('once'))?.etag, first.etag);
    await store.put('once', bytes('3'), { ifEtag: first.etag });
    await requireCode(store.put('once', bytes('4'), { ifEtag: first.etag }), 'STORE_CONDITION_FAILED');
    requireEqual(textOf((await store.get('once')).bytes), '3');
  }),

  storeCase('put: one of many writers creates an object', async (store) => {
    const writers = Array.from({ length: 8 }, (_, index) =>
      store.put('raced', bytes(String(index)), { ifAbsent: true }).then(
        () => index,
        () => undefined,
      ),
    );
    const winners = (await Promise.all(writers)).filter((winner) => winner !== undefined);
    requireEqual([textOf((await store.get('raced')).bytes)], winners.map(String));
  }),

  storeCase('conditions: are respected', async (store) => {
    await requireConditions(store, 'conditions');
    await requireConditions(store, 'conditions');
  }),

  storeCase('list: in the order of keys, by prefix, after a key, in pages', async (store) => {
    const keys = ['a/1', 'a/10', 'a/2', 'a0', 'b/x/y', 'b/x/z', 'c'];
    for (const key of keys.toReversed()) await store.put(key, bytes(key));
    requireEqual(await listed(store), keys);
    requireEqual(await listed(store, { prefix: 'a/1' }), ['a/1', 'a/10']);
    requireEqual(await listed(store, { prefix: 'a/', after: 'a/10' }), ['a/2']);
    requireEqual(await listed(store, { pageSize: 2 }), keys);
    requireEqual(await listed(store, { prefix: 'none/' }), []);
    requireEqual((await store.list({ prefix: 'a/' }).next()).value?.objects[1], { key: 'a/10', sizeBytes: 4 });
  }),

  storeCase('list: folders', async (store) => {
    for (const key of ['a/1', 'a/2', 'b/x/y', 'b/z', 'c']) await store.put(key, bytes(key));
    requireEqual(await listed(store, { inFolders: true }), ['a/', 'b/', 'c']);
    requireEqual(await listed(store, { inFolders: true, prefix: 'b/' }), ['b/x/', 'b/z']);
    requireEqual(await listed(store, { inFolders: true, pageSize: 1 }), ['a/', 'b/', 'c']);
  }),

  storeCase('keys: may have any character of a text', async (store) => {
    const keys = ['%2F', 'a b+c', 'plus+&=?#', 'quote\'"<>&amp;', '~', 'Ünïcödé/✓', 'back\\slash:*|'].sort();
    for (const key of keys) await store.put(key, bytes(key));
    requireEqual(await listed(store), keys);
    for (const key of keys) requireEqual(textOf((await store.get(key)).bytes), key);
    await store.remove(keys);
    requireEqual(await listed(store), []);
  }),

  storeCase('keys: refuses those that stores treat differently', async (store) => {
    for (const key of ['', '/a', 'a/', 'a//b', '../a', 'a/./b', 'a\n', 'x'.repeat(1025)]) {
      await requireCode(store.put(key, bytes('x')), 'STORE_INVALID');
    }
  }),

  storeCase('get: returns the etag for a compare-and-swap', async (store) => {
    const written = await store.put('counter', bytes('1'));
    const { etag = 'none' } = await store.get('counter');
    requireEqual(etag, written.etag);
    await store.put('counter', bytes('2'), { ifEtag: etag });
    await requireCode(store.put('counter', bytes('3'), { ifEtag: etag }), 'STORE_CONDITION_FAILED');
  }),

  storeCase('keys: may have long names', async (store) => {
    const keys = ['a'.repeat(240), 'b'.repeat(300), `${'c'.repeat(400)}..`, `d/${'e'.repeat(300)}/f`, 'ü'.repeat(60)];
    for (const key of keys) await store.put(key, bytes(key), { ifAbsent: true });
    requireEqual(await listed(store), keys);
    requireEqual(await listed(store, { prefix: 'd/', inFolders: true }), [`d/${'e'.repeat(300)}/`]);
    requireEqual(await listed(store, { prefix: 'b'.repeat(250) }), ['b'.repeat(300)]);
    for (const key of keys) requireEqual(textOf((await store.get(key)).bytes), key);
    await store.remove(keys);
    requireEqual(await listed(store, { inFolders: true }), []);
  }),

  storeCase('keys: a prefix is not an object, and can become one when its objects are removed', async (store) => {
    await store.put('p/q/r', bytes('below'));
    await requireCode(store.get('p'), 'STORE_NOT_FOUND');
    await requireCode(store.get('p', { from: 0, to: 0 }), 'STORE_NOT_FOUND');
    requireEqual(await store.stat('p'), undefined);
    await store.remove(['p', 'p/q/r']);
    await store.put('p', bytes('above'), { ifAbsent: true });
    requireEqual(await listed(store), ['p']);
    await store.remove(['p']);
    await store.put('p/q/r', bytes('below again'));
    requireEqual(await listed(store), ['p/q/r']);
  }),

  storeCase('keys: an object and one below it are both kept, or the second is refused', async (store) => {
    for (const [first, second] of [
      ['a', 'a/b/c'],
      ['b/c/d', 'b'],
    ] as const) {
      await store.put(first, bytes(first));
      const written = store.put(second, bytes(second), { ifAbsent: true });
      const isKept = await written.then(
        () => true,
        () => false,
      );
      if (isKept) requireEqual(textOf((await store.get(second)).bytes), second);
      else await requireCode(written, 'STORE_INVALID');
      requireEqual(textOf((await store.get(first)).bytes), first);
    }
  }),

  storeCase('list: a prefix that no key can have matches nothing', async (store) => {
    await store.put('a/b', bytes('x'));
    for (const prefix of ['../', './', '/', 'a//', 'a/../']) requireEqual(await listed(store, { prefix }), []);
  }),

  storeCase('arguments: a call with an invalid one changes nothing', async (store) => {
    await store.put('a', bytes('kept'));
    await requireCode(store.remove('abc' as never), 'STORE_INVALID');
    await requireCode(store.remove(['a', '']), 'STORE_INVALID');
    for (const condition of [{}, { ifAbsent: false }, { ifEtag: undefined }, { ifMatch: 'x' }]) {
      await requireCode(store.put('new', bytes('x'), condition as never), 'STORE_INVALID');
    }
    await requireCode(store.get('a', { from: -1, to: 2 }), 'STORE_INVALID');
    await requireCode(listed(store, { pageSize: 0 }), 'STORE_INVALID');
    requireEqual(await listed(store), ['a']);
  }),

  storeCase('upload: keeps its parts until it is complete, and ends once', async (store) => {
    await store.put('large', bytes('old'));
    const upload = await store.startUpload('large');
    const part = Buffer.from('new');
    await upload.addPart(part);
    part.fill(0);
    const aborted = await store.startUpload('large');
    await aborted.abort();
    await requireCode(aborted.complete(), 'STORE_INVALID');
    requireEqual(await upload.complete(), await upload.complete());
    const repeated = await store.startUpload('large');
    await repeated.addPart(bytes('new'));
    await requireCode(repeated.complete({ ifAbsent: true }), 'STORE_CONDITION_FAILED');
    // A service may have discarded the upload, but must not complete it without its parts.
    await repeated.complete().catch(() => repeated.abort());
    requireEqual(textOf((await store.get('large')).bytes), 'new');
  }),

  storeCase('upload: appears as a whole, if the condition is met', async (store) => {
    const upload = await store.startUpload('large');
    await Promise.all([upload.addPart(new Uint8Array(partBytes).fill(1)), upload.addPart(bytes('end'))]);
    requireEqual(await store.stat('large'), undefined);
    await upload.complete({ ifAbsent: true });
    await upload.abort();
    const { bytes: end, sizeBytes } = await store.get('large', { from: partBytes - 1, to: partBytes + 3 });
    requireEqual([sizeBytes, end[0], textOf(end.subarray(1))], [partBytes + 3, 1, 'end']);
    const second = await store.startUpload('large');
    await second.addPart(bytes('other'));
    await requireCode(second.complete({ ifAbsent: true }), 'STORE_CONDITION_FAILED');
    await second.abort();
    requireThat((await store.stat('large'))?.sizeBytes === partBytes + 3, 'the first upload is still there');
  }),
];
