/**
 * A bucket as an interface: Amazon S3 and compatible stores, a directory, and memory.
 *
 * @packageDocumentation
 */
export type { Credentials } from './credentials/credentials.ts';
export {
  type DirectoryStoreDependencies,
  type DirectoryStoreDependencies as FolderStoreDependencies,
  openDirectoryStore,
  openDirectoryStore as openFolderStore,
} from './directory/directory-store.ts';
export { createMemoryStore } from './memory/memory-store.ts';
export { openObjectStore, parseLocation } from './opening/open-store.ts';
export type { S3Options } from './s3/options.ts';
export { openS3Store, type S3Dependencies } from './s3/s3-store.ts';
export { type SigningScope, signRequest, type UnsignedRequest } from './s3/signature.ts';
export { isStoreError, ObjectStoreError, type ObjectStoreErrorCode, objectStoreErrorCodes } from './store/errors.ts';
export type {
  ByteRange,
  ListedObject,
  ListOptions,
  ListPage,
  ObjectContent,
  ObjectFacts,
  ObjectStore,
  Upload,
  WriteCondition,
} from './store/object-store.ts';
export { requireConditions } from './store/require-conditions.ts';
