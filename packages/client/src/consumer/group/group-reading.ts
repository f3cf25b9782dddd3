import { onAbort } from '@streambus/runtime';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { toCloseError } from '../../support/closing/close-error.ts';
import { type CurrentWork, enterLoop, isCalledByWork } from '../../support/closing/current-work.ts';
import type { DecodedRecord } from '../read/received-record.ts';
import type { RecordSource } from '../read/record-iterator.ts';
import type { GroupConsumer } from './group-consumer.ts';
import type { GroupWork } from './group-work.ts';

type Next = DecodedRecord | undefined | Promise<DecodedRecord | undefined>;

/** Delivers a group's records one at a time. Each counts as processed when the loop asks for the next one. */
export class GroupReading implements RecordSource {
  readonly #consumer: GroupConsumer;
  #stopListening: (() => void) | undefined;
  readonly #link: ClusterLink;
  #work: GroupWork | undefined;
  #body: CurrentWork | undefined;
  #hasEnded = false;

  constructor(link: ClusterLink, consumer: GroupConsumer) {
    this.#link = link;
    this.#consumer = consumer;
  }

  async begin(): Promise<void> {
    this.#stopListening = onAbort(this.#consumer.options.signal, () => void this.#consumer.close());
    await this.#consumer.start();
  }

  enter(): void {
    this.#body ??= enterLoop(this.#link);
    this.#body.isOver = this.#work === undefined;
  }

  next(): Next {
    this.#work?.finish();
    this.#deliver(undefined);
    const work = this.#consumer.next();
    return work instanceof Promise ? work.then((found) => this.#decode(found)) : this.#decode(work);
  }

  async end(): Promise<void> {
    this.#hasEnded = true;
    // The loop exited while processing a record, so the next owner reads that record again.
    this.#work?.abandon();
    this.#deliver(undefined);
    this.#stopListening?.();
    // A handler or transaction that contains this loop must end before the client can finish closing.
    if (this.#consumer.closesWithClient && isCalledByWork(this.#link)) return;
    const error = toCloseError([await this.#consumer.close()]);
    // Throwing would replace the result or the error with which the loop exits.
    if (error !== undefined)
      this.#link.ports.logger.warn(
        { code: 'SB_LOOP_ENDED_UNCLEANLY', err: error },
        'a loop over a group did not end cleanly',
      );
  }

  #decode(work: GroupWork | undefined): Next {
    const decoding = work?.record.decode(this.#consumer.limitCodec);
    if (work === undefined || decoding === undefined) return this.#deliver(work);
    return decoding.then(() => {
      if (!work.isObsolete) return this.#deliver(work);
      work.abandon();
      return this.next();
    });
  }

  #deliver(work: GroupWork | undefined): DecodedRecord | undefined {
    // A call that was pending at the end may still have taken a record, for which `close` would wait.
    if (work !== undefined && this.#hasEnded) {
      work.abandon();
      return undefined;
    }
    this.#work = work;
    if (this.#body !== undefined) this.#body.isOver = work === undefined;
    return work?.record;
  }
}
