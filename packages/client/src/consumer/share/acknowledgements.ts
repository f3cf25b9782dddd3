/** The types of acknowledgements in the protocol (KIP-932, KIP-1222). */
export const acknowledgeTypes = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4 } as const;

/** One of {@link acknowledgeTypes}. */
export type AcknowledgeType = (typeof acknowledgeTypes)[keyof typeof acknowledgeTypes];

/** The options of an acknowledgement that only StreamBus supports. */
export interface ReleaseOptions {
  /** How long the broker delays the redelivery. Default 0. */
  readonly releaseDelayMs?: number;
  /** No handler has seen the records, so their delivery does not count. Default false. */
  readonly isUnused?: boolean;
  /** For a renewal: the consumer begins to process only this record, so a crash counts against it. Default false. */
  readonly runsAlone?: boolean;
  /** For a renewal: other records run beside this one after all, so no crash counts against it. Default false. */
  readonly endsIsolation?: boolean;
  /** For a queue: the error of the job, as JSON. Default: none. */
  readonly failure?: string;
}

/** An acknowledgement of consecutive offsets, both inclusive. */
export interface Acknowledgement extends ReleaseOptions {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly type: AcknowledgeType;
}

/** Part of a ShareAcknowledge request. */
export interface AcknowledgementBatch {
  readonly firstOffset: number;
  readonly lastOffset: number;
  /** One type applies to all offsets. */
  readonly acknowledgeTypes: readonly [AcknowledgeType];
  readonly releaseDelayMs: number;
  readonly longReleaseDelayMs: number;
  readonly isUnused: boolean;
  readonly runsAlone: boolean;
  readonly endsIsolation: boolean;
  readonly failure: string;
}

const maxInt32 = 2 ** 31 - 1;

/**
 * Combines acknowledgements into as few batches as possible. The broker requires ascending offsets.
 *
 * @param acknowledgements - must not overlap; the array is sorted in place
 */
export function toBatches(acknowledgements: Acknowledgement[]): readonly AcknowledgementBatch[] {
  acknowledgements.sort((one, other) => one.firstOffset - other.firstOffset);
  const batches: AcknowledgementBatch[] = [];
  let first: Acknowledgement | undefined;
  let last: Acknowledgement | undefined;
  const finish = (): void => {
    if (first === undefined || last === undefined) return;
    const { firstOffset, type, releaseDelayMs = 0, isUnused = false, runsAlone = false, failure = '' } = first;
    batches.push({
      firstOffset,
      lastOffset: last.lastOffset,
      acknowledgeTypes: [type],
      releaseDelayMs: Math.min(releaseDelayMs, maxInt32),
      longReleaseDelayMs: releaseDelayMs > maxInt32 ? releaseDelayMs : 0,
      isUnused,
      runsAlone,
      endsIsolation: first.endsIsolation === true,
      failure,
    });
  };
  for (const each of acknowledgements) {
    const continues = last !== undefined && each.firstOffset === last.lastOffset + 1 && isSame(each, last);
    if (!continues) {
      finish();
      first = each;
    }
    last = each;
  }
  finish();
  return batches;
}

function isSame(one: Acknowledgement, other: Acknowledgement): boolean {
  return (
    one.type === other.type &&
    (one.releaseDelayMs ?? 0) === (other.releaseDelayMs ?? 0) &&
    (one.isUnused ?? false) === (other.isUnused ?? false) &&
    one.runsAlone === other.runsAlone &&
    one.endsIsolation === other.endsIsolation &&
    one.failure === other.failure
  );
}
