import { CliError } from '@streambus/cli';
import { ClientError, fetchOffsets, valueAt, withRetries } from '@streambus/client/admin';
import type { ClusterAccess } from './cluster-access.ts';
import { writeGroup } from './copy-groups.ts';

/**
 * Records that the jobs of a saved queue were added to a queue, which itself forgets finished jobs. The marker is the
 * metadata of a committed offset, so it is deleted with the queue. The offset is -1, which has no lag.
 * A user without permissions on the group can still restore.
 */
export class CopyMarker {
  /** Set once the marker could not be read or written. */
  note: string | undefined;
  readonly #group: string;
  readonly #queue: string;
  readonly #target: ClusterAccess;

  constructor(savedTopicId: string, queue: string, target: ClusterAccess) {
    this.#group = `streambus-restore-${savedTopicId}-${queue}`;
    this.#queue = queue;
    this.#target = target;
  }

  /** @throws CliError if an earlier restore has added the jobs, or some of them */
  async requireAbsent(): Promise<void> {
    const group = this.#group;
    const offsets = await withRetries(this.#target.link, `read the group ${group}`, async (transport) =>
      valueAt(await fetchOffsets(transport, [{ group }], { includeNegative: true }), group),
    ).catch((thrown: unknown) => this.#noteFailure(thrown));
    const state = offsets?.find(({ topic }) => topic === this.#queue)?.metadata;
    if (state !== 'started' && state !== 'finished') return;
    const message = `an earlier restore has ${state} adding these jobs to ${this.#queue}, so they could run twice. No job was added; to add them all again, first run "streambus groups delete ${group}"`;
    throw new CliError('CLI_FAILED', message);
  }

  async write(state: 'started' | 'finished' | 'refused'): Promise<void> {
    if (this.note !== undefined) return;
    const offsets = [{ topic: this.#queue, partition: 0, offset: -1, metadata: state }];
    await writeGroup(this.#target, { group: this.#group, isShareGroup: false, offsets }).catch((thrown: unknown) =>
      this.#noteFailure(thrown),
    );
  }

  #noteFailure(thrown: unknown): undefined {
    if (!(thrown instanceof ClientError)) throw thrown;
    this.note = `run this command only once, because it cannot detect a second run: ${thrown.message}`;
  }
}
