import { createMemoryStore, type ObjectStore } from '@streambus/object-store';
import { misuse, reasons, type Trial } from '../src/misuse.ts';

const bytes = Uint8Array.of(1);

const stored =
  (...args: unknown[]) =>
  async (_t: Trial, store: ObjectStore) => {
    await store.put('a', bytes);
    return args;
  };

const write = (store: ObjectStore) => store.put('a', bytes);

// All stores check their calls in one wrapper, so the methods of one stand for all.
await misuse('@streambus/object-store', {
  opaque: ['ObjectStore'],
  examples: {
    openObjectStore: { args: (t) => [`file:${t.directory()}`], use: write },
    openDirectoryStore: { args: (t) => [t.directory()], use: write },
    // It gets no call, because a misused `endpoint` may fall back to Amazon S3.
    openS3Store: () => [{ bucket: 'bucket' }, { environment: {} }],
    parseLocation: () => ['s3://bucket'],
    requireConditions: () => [createMemoryStore(), 'a'],
    'createMemoryStore().get': stored('a', { from: 0, to: 1 }),
    'createMemoryStore().stat': stored('a'),
    'createMemoryStore().put': (t) => [t.unique(), bytes, { ifAbsent: true }],
    'createMemoryStore().list': { args: stored(), complete: (pages: AsyncGenerator) => pages.next() },
    'createMemoryStore().remove': stored(['a']),
    'createMemoryStore().startUpload': () => ['a'],
    'createMemoryStore().startUpload().addPart': () => [bytes],
    'createMemoryStore().startUpload().complete': () => [{ ifAbsent: true }],
  },
  exempt: {
    [reasons.testTool]: 'testing:s3Failure testing:startFakeS3().fault',
    [reasons.errorClass]: 'ObjectStoreError',
    [reasons.pure]: 'isStoreError signRequest',
  },
});
