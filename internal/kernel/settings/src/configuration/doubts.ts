/**
 * A sign that a setting was lost by accident: an empty file, a blank value or a likely misspelling. A doubtful setting
 * never turns off security or shortens retention that the last start had.
 */
export interface Doubt {
  /** A clause for messages, such as `STREAMBUS_PEER_TLS is blank`. */
  readonly reason: string;
  /** Absent for an empty file, which may have lost any setting. */
  readonly key?: string;
}

/** The first doubt that concerns one of the keys. */
export function findDoubt(doubts: readonly Doubt[], ...keys: readonly string[]): Doubt | undefined {
  return doubts.find(({ key }) => key === undefined || keys.includes(key));
}
