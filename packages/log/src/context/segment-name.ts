import { checkArgument, is } from '@streambus/runtime';

export interface SegmentName {
  readonly baseOffset: number;
  readonly revision: number;
}

const nameDigits = 20;

/** Suffix of the file of a removed segment, used when the disk is too full to save a checkpoint. */
export const deletedSuffix = '.deleted';

/** The file name of a segment: the base offset in 20 digits, as in Kafka, and the revision if there is one. */
export function segmentFileName(baseOffset: number, revision = 0): string {
  return `${String(baseOffset).padStart(nameDigits, '0')}${revision === 0 ? '' : `.${revision}`}.log`;
}

/** Parses a file name. Returns undefined if it is not a segment. */
export function parseSegmentFileName(name: string): SegmentName | undefined {
  checkArgument('name', name, is.string);
  const [, digits, number = '0'] = /^(\d{20})(?:\.([1-9]\d*))?\.log$/.exec(name) ?? [];
  if (digits === undefined) return undefined;
  const [baseOffset, revision] = [Number(digits), Number(number)];
  return Number.isSafeInteger(baseOffset) && Number.isSafeInteger(revision) ? { baseOffset, revision } : undefined;
}
