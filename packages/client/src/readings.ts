import { isCalledByWork } from './closing/current-work.ts';
import type { ClusterLink } from './cluster/cluster-link.ts';
import { closedError } from './cluster/connections.ts';
import { ClientError } from './errors/client-error.ts';
import { GroupConsumer } from './groups/group-consumer.ts';
import { checkGroupOptions, type GroupReadOptions } from './groups/group-options.ts';
import { GroupReading } from './groups/group-reading.ts';
import { GroupWorker, type GroupWorkerParts, type Handler } from './groups/group-worker.ts';
import { checkRunOptions, type RunOptions } from './groups/run-options.ts';
import { PartitionReading } from './reading/partition-reading.ts';
import { checkReadOptions, type ReadOptions } from './reading/read-options.ts';
import type { RecordOf } from './reading/received-record.ts';
import { RecordIterator, type RecordSource } from './reading/record-iterator.ts';
import type { AnyCodec } from './topics/codec.ts';
import { topic as describeTopic, type Topic } from './topics/topic.ts';

/** Records to iterate over, once. */
export interface Reading<Item> extends AsyncIterable<Item>, AsyncDisposable {
  /**
   * Ends the loop. When called inside it, the current record counts as processed once the loop asks for the next one.
   */
  close(): Promise<void>;
}

/** Something that reads until it is closed. */
interface Closable {
  /** @param timeoutMs - how long to wait for the application and the cluster */
  close(timeoutMs?: number): void | Promise<void>;
}

/** All readers of one client. */
export class Readings {
  readonly #link: ClusterLink;
  readonly #open = new Set<Closable>();

  constructor(link: ClusterLink) {
    this.#link = link;
  }

  read(
    topic: string | Topic<AnyCodec, AnyCodec>,
    options: ReadOptions | GroupReadOptions = {},
  ): Reading<RecordOf<AnyCodec, AnyCodec>> {
    if (this.#link.isClosed) throw closedError();
    const described = describe(topic);
    if (typeof options === 'object' && options !== null && 'group' in options) {
      checkGroupOptions(options);
      const consumer = new GroupConsumer(this.#link, described, options);
      return this.#start(new GroupReading(this.#link, consumer, options.signal), consumer);
    }
    checkReadOptions(options);
    const reading = new PartitionReading(this.#link, described, options);
    return this.#start(reading, reading);
  }

  async run(
    topic: string | Topic<AnyCodec, AnyCodec>,
    options: RunOptions,
    handler: Handler,
    send: GroupWorkerParts['send'],
  ): Promise<void> {
    if (this.#link.isClosed) throw closedError();
    checkRunOptions(options);
    if (typeof handler !== 'function')
      throw new ClientError('CLIENT_INVALID', `the handler of run is ${String(handler)}; it must be a function`);
    const consumer = new GroupConsumer(this.#link, describe(topic), options);
    this.#open.add(consumer);
    try {
      await new GroupWorker({
        client: this.#link,
        consumer,
        clock: this.#link.ports.clock,
        options,
        handler,
        send,
      }).run();
    } finally {
      this.#open.delete(consumer);
    }
  }

  async close(timeoutMs?: number): Promise<void> {
    await Promise.all(Array.from(this.#open, (source) => source.close(timeoutMs)));
  }

  #start(source: RecordSource, closable: Closable): Reading<RecordOf<AnyCodec, AnyCodec>> {
    const open = this.#open;
    let isUsed = false;
    const close = async (): Promise<void> => {
      const closing = closable.close();
      // The loop that calls it has to end first.
      if (!isCalledByWork(this.#link)) await closing;
    };
    const end = async (): Promise<void> => {
      await source.end();
      open.delete(closable);
    };
    const iterate = (): RecordIterator => {
      if (isUsed) throw new ClientError('CLIENT_INVALID', 'these records were read before; call read again');
      isUsed = true;
      open.add(closable);
      return new RecordIterator({ begin: () => source.begin(), next: () => source.next(), end });
    };
    return { [Symbol.asyncIterator]: iterate, close, [Symbol.asyncDispose]: close };
  }
}

function describe(topic: string | Topic<AnyCodec, AnyCodec>): Topic<AnyCodec, AnyCodec> {
  return typeof topic === 'string' ? describeTopic(topic) : topic;
}
