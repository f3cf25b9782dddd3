import {
  conforms,
  defineOptions,
  is,
  type OptionsReader,
  type Rule,
  requireBytes,
  showValue,
} from '@streambus/runtime';
import * as z from 'zod/mini';
import { checkKey, isKey } from './check-key.ts';
import { invalidArgument } from './errors.ts';
import {
  type ByteRange,
  type ListOptions,
  maxPageSize,
  type ObjectFacts,
  type ObjectStore,
  type Upload,
  type WriteCondition,
} from './object-store.ts';

const readListOptions: OptionsReader<ListOptions, Required<ListOptions>> = defineOptions(
  'list',
  () =>
    z.object({
      prefix: z._default(z.string(), ''),
      after: z._default(z.string(), ''),
      inFolders: z._default(z.boolean(), false),
      pageSize: z._default(z.int().check(z.gte(1), z.lte(maxPageSize)), maxPageSize),
    }),
  invalidArgument,
);

const isPosition = is.integer();

/** A condition that is not understood must not become an unconditional write, or another condition. */
const isCondition: Rule = [
  (value) => {
    if (!conforms(value, is.object)) return false;
    const condition = value as { readonly ifAbsent?: unknown; readonly ifEtag?: unknown };
    if ('ifAbsent' in condition) return condition.ifAbsent === true && condition.ifEtag === undefined;
    return conforms(condition.ifEtag, is.nonEmptyString);
  },
  '{ ifAbsent: true }, or { ifEtag } with the etag of an object',
];

/** Checks the arguments of every call before the store sees them, so that all stores refuse the same. */
export function checkedStore(store: ObjectStore): ObjectStore {
  return {
    location: store.location,
    endpoint: store.endpoint,
    async get(key, range) {
      checkKey(key);
      return store.get(key, range === undefined ? undefined : checkedRange(range));
    },
    async stat(key) {
      checkKey(key);
      return store.stat(key);
    },
    async put(key, body, condition) {
      checkKey(key);
      requireBytes(body, 'the body');
      checkCondition(condition);
      return store.put(key, body, condition);
    },
    async *list(options) {
      const checked = readListOptions(options);
      const end = checked.prefix.lastIndexOf('/');
      // A prefix such as `../` matches no key. A store that resolves it like a path would list other objects.
      if (end >= 0 && !isKey(checked.prefix.slice(0, end))) yield { objects: [], folders: [] };
      else yield* store.list(checked);
    },
    async remove(keys) {
      check('keys', keys, is.array);
      for (const key of keys) checkKey(key);
      return store.remove(keys);
    },
    async startUpload(key) {
      checkKey(key);
      return checkedUpload(key, await store.startUpload(key));
    },
    close: () => store.close(),
  };
}

/** An upload that has ended has no parts, so completing it again would replace the object with an empty one. */
function checkedUpload(key: string, upload: Upload): Upload {
  let completed: ObjectFacts | undefined;
  let isAborted = false;
  const requireOpen = (): void => {
    if (completed === undefined && !isAborted) return;
    throw invalidArgument(`the upload of ${JSON.stringify(key)} has ended; start another`);
  };
  return {
    async addPart(body) {
      requireOpen();
      requireBytes(body, 'the body');
      return upload.addPart(body);
    },
    async complete(condition) {
      checkCondition(condition);
      if (completed !== undefined) return completed;
      requireOpen();
      completed = await upload.complete(condition);
      return completed;
    },
    async abort() {
      isAborted = true;
      return upload.abort();
    },
  };
}

function checkedRange(range: ByteRange): ByteRange {
  check('range', range, is.object);
  const { from } = range;
  const to = range.to === Number.POSITIVE_INFINITY ? Number.MAX_SAFE_INTEGER : range.to;
  check('range.from', from, isPosition);
  check('range.to', to, isPosition);
  return { from, to };
}

function checkCondition(condition: WriteCondition | undefined): void {
  if (condition !== undefined) check('condition', condition, isCondition);
}

function check(name: string, value: unknown, [test, allowed]: Rule): void {
  if (!test(value)) throw invalidArgument(`${name} is ${showValue(value)}; it must be ${allowed}`);
}
