import type { RaftNodeError } from '../errors/errors.ts';
import type { PendingProposals } from '../proposals/pending-proposals.ts';
import type { Admission } from '../storage/identity.ts';
import type { OpenedStorage } from '../storage/replica-storage.ts';

/** Keeps a node with an empty directory in the phase `starting` until its peers have told it how to begin. */
export interface StartGate {
  /**
   * The directory is empty, and locked.
   *
   * @param proposals - they wait in their usual queue, which the gate times out until the node runs
   */
  onEmpty(proposals: PendingProposals): Promise<Admission | 'bootstrap'>;
  onOpened(opened: OpenedStorage): void;
  /** @returns the node's failure, if the caller of the start no longer waits for it */
  onStartFailed(thrown: unknown): RaftNodeError | undefined;
  onStop(): void;
  /** Resolves when the node runs. */
  untilRunning(signal: AbortSignal | undefined): Promise<void>;
  /** Why the node is not running yet. */
  readonly problem: string;
  /** The error for calls that do not wait. */
  refusal(): RaftNodeError;
}
