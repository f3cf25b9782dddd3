import type { OffsetsRecord } from '../api/offsets-log.ts';

/** A record that moves a group back to the end of a shortened partition. */
export interface Correction {
  readonly group: string;
  /** The name of the topic; for a share group, its id. */
  readonly topic: string;
  readonly partition: number;
  readonly from: number;
  readonly to: number;
  readonly record: OffsetsRecord;
  /** The producer in whose open transaction the record must be written. */
  readonly producerId?: number | undefined;
}
