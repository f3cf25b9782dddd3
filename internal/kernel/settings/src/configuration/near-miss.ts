/** A key of a properties file that is not a setting, but nearly one. */
export interface NearMiss {
  readonly name: string;
  readonly likelyKey: string;
  /** The `key=value` that is in effect so that the mistake loses no data; null if the line is ignored. */
  readonly safeguard: string | null;
}
