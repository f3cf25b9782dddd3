/** An object that cannot be read, or only in part. */
export interface DamagedObject {
  readonly key: string;
  /** Names the object and the fault. */
  readonly message: string;
}
