import type { Abandoned } from './close-error.ts';
import type { Deadline } from './deadline.ts';

/** A consumer or reader that the client's `close` waits for. */
export interface Closable {
  /** Resolves after {@link close}, once all application callbacks have returned. */
  readonly drained: Promise<void>;
  /**
   * Never rejects. If it is called several times, the earliest deadline applies.
   *
   * @param deadline - default: none if it is closing already, else the client's `timeoutMs`
   * @param flushed - the last commit waits for it
   */
  close(deadline?: Deadline, flushed?: Promise<void>): Promise<Partial<Abandoned>>;
}
