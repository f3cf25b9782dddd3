/** A part of an object: the bytes from `from` up to, but not including, `to`. */
export interface ByteRange {
  readonly from: number;
  readonly to: number;
}

/** An object that was read. */
export interface ObjectContent {
  readonly bytes: Uint8Array;
  /** The size of the whole object. */
  readonly sizeBytes: number;
}

/** What is known of an object without reading it. */
export interface ObjectFacts {
  readonly sizeBytes: number;
  /** Changes with the content; see {@link WriteCondition}. */
  readonly etag: string;
}

/** An object in a list. */
export interface ListedObject {
  readonly key: string;
  readonly sizeBytes: number;
}

/**
 * When a write may happen. Otherwise it fails with `STORE_CONDITION_FAILED`.
 *
 * - `ifAbsent`: there is no object with this key.
 * - `ifEtag`: there is one with this {@link ObjectFacts.etag}.
 */
export type WriteCondition = { readonly ifAbsent: true } | { readonly ifEtag: string };

/** Options of {@link ObjectStore.list}. */
export interface ListOptions {
  /** Only keys that begin with it. Default: all. */
  readonly prefix?: string;
  /** Only keys that are greater, by code unit. */
  readonly after?: string;
  /** Lists keys up to the next `/` after the prefix once, as {@link ListPage.folders}. Default false. */
  readonly inFolders?: boolean;
  /** Objects and folders of a page, 1 to 1,000. Default 1,000. */
  readonly pageSize?: number;
}

/** A part of a list, in the order of the keys. Only the last page has fewer entries than the page size. */
export interface ListPage {
  readonly objects: readonly ListedObject[];
  /** Each ends with `/`. */
  readonly folders: readonly string[];
}

/** An object that is written in parts. It appears as a whole, with {@link complete}. */
export interface Upload {
  /** Adds the next part. All but the last have 5 MiB to 5 GiB and there are at most 10,000, as in S3. Parts may be sent at the same time. */
  addPart(body: Uint8Array): Promise<void>;
  complete(condition?: WriteCondition): Promise<ObjectFacts>;
  /** Removes the parts; has no effect after {@link complete}. Stores keep and bill parts that nobody removes. */
  abort(): Promise<void>;
}

/**
 * A bucket. Keys are texts of at most 1,024 bytes with `/` between folders.
 *
 * Every method rejects with an {@link ObjectStoreError}. Failures that pass by themselves were retried before.
 */
export interface ObjectStore {
  /** Where it is, for messages; without secrets. */
  readonly location: string;
  /** Reads an object or a part of it. A range may go beyond the end. @throws ObjectStoreError `STORE_NOT_FOUND` */
  get(key: string, range?: ByteRange): Promise<ObjectContent>;
  /** @returns undefined if there is no such object */
  stat(key: string): Promise<ObjectFacts | undefined>;
  /** Writes a whole object, which replaces an earlier one at once. @throws ObjectStoreError `STORE_CONDITION_FAILED` */
  put(key: string, body: Uint8Array, condition?: WriteCondition): Promise<ObjectFacts>;
  /** Lists objects, one page after the other. */
  list(options?: ListOptions): AsyncGenerator<ListPage, void, void>;
  /** Removes objects; those that do not exist count as removed. */
  remove(keys: readonly string[]): Promise<void>;
  /** Starts an object that is too large for one request. */
  startUpload(key: string): Promise<Upload>;
  /** Closes all connections. Calls that wait for the store reject. */
  close(): Promise<void>;
}

/** The most objects and folders of a page. */
export const maxPageSize = 1000;
