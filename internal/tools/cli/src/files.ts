/**
 * Reading the files that options name. A separate entry point, because most brokers start without any.
 *
 * @packageDocumentation
 */
export { readFileOption, readTextFile } from './records/input.ts';
export { decodeText } from './records/text-file.ts';
export { decodeProperties } from './security/java-properties.ts';
