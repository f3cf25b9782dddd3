/**
 * Topic codecs that use the schemas of a registry.
 *
 * @packageDocumentation
 */
export { type AskRegistry, readRegistered, readRegisteredSource } from './registered-schemas.ts';
export type { RegistryTlsOptions } from './registry-request.ts';
export { fromSubject, type RecordPlace, type SubjectCodec, type SubjectOptions } from './subject-codec.ts';
