export interface CallOptions {
  /** Aborted when the caller's connection is closed. The call then rejects with `COORDINATOR_CALL_CANCELLED`. */
  readonly signal?: AbortSignal;
}
