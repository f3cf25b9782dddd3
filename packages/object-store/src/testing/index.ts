/**
 * For tests: the suite that every {@link ObjectStore} passes, for any test runner, and a server like S3 with faults.
 *
 * @packageDocumentation
 */
export {
  type FakeS3,
  type FakeS3Fault,
  type FakeS3Response,
  type FakeS3Response as FakeS3Answer,
  s3Failure,
  startFakeS3,
} from './fake-s3.ts';
export { type ObjectStoreSubject, objectStoreCompliance } from './object-store-cases.ts';
