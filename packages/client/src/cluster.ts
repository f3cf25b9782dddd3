import type { Admin } from './admin/admin.ts';
import { createAdmin } from './admin/create-admin.ts';
import { ClusterLink } from './cluster/cluster-link.ts';
import { links } from './cluster/link-of.ts';
import { ping } from './cluster/ping.ts';
import type { ClientPorts } from './connection/ports.ts';
import { portsRule } from './connection/ports.ts';
import { type Consuming, consumingOf } from './consuming/consuming.ts';
import type { ProcessingTransaction } from './consuming/processing-transactions.ts';
import { Readings } from './consuming/readings.ts';
import { closeWithin } from './handlers/consumer-handle.ts';
import { Producer } from './producer/producer.ts';
import type { Sending } from './producer/sending.ts';
import { TopicSender } from './producer/topic-sender.ts';
import type { JobTransaction } from './producer/transactions/transactional-producer.ts';
import { type TransactionOptions, Transactions } from './producer/transactions/transactions.ts';
import type { OpenedKeepingQueue, OpenedQueue, QueueOptions } from './queues/queue.ts';
import { Queues } from './queues/queues.ts';
import type { Abandoned } from './support/closing/close-error.ts';
import type { CloseOptions, Deadline } from './support/closing/deadline.ts';
import type { Passed } from './support/lenient-types.ts';
import { readOptions } from './support/options/check-options.ts';
import type { ConnectOptions } from './support/options/connect-options.ts';
import { parseBrokers } from './support/options/parse-brokers.ts';
import { check } from './support/options/schemas.ts';

/** A cluster that speaks the Kafka protocol. Connections are opened when they are needed. */
export interface Cluster extends Consuming, Sending, AsyncDisposable {
  /** Topics, settings, groups, offsets and ACLs. */
  readonly admin: Admin;
  /**
   * Returns a job queue that keeps completed jobs and their results.
   *
   * ```ts
   * const reports = cluster.queue<Request, Request, { url: string }>('reports', { keepMs: 86_400_000 });
   * const { id } = await reports.add({ year: 2026 });
   * const { url } = await reports.result(id);
   * ```
   *
   * @throws ClientError `CLIENT_INVALID` for a bad name or option
   */
  queue<Input = unknown, Output = Input, Result = unknown, Progress = unknown, Use extends string = 'call'>(
    name: string,
    options: QueueOptions<Input, Output> & { readonly keepMs: number },
  ): OpenedKeepingQueue<Input, Output, Result, Progress, Use>;
  /**
   * Returns a job queue, which is created at its first use. It needs a StreamBus cluster.
   *
   * ```ts
   * const mails = cluster.queue('mails', { schema: Mail, attempts: 8 });
   * await mails.add({ to: 'ann@example.com' }, { id: 'welcome-ann', delayMs: 60_000 });
   * mails.work({ concurrency: 10 }, (job) => send(job.data));
   * ```
   *
   * @throws ClientError `CLIENT_INVALID` for a bad name or option
   */
  queue<Input = unknown, Output = Input, Result = unknown, Progress = unknown, Use extends string = 'call'>(
    name: string,
    options?: QueueOptions<Input, Output>,
  ): OpenedQueue<Input, Output, Result, Progress, Use>;
  /**
   * Runs a transaction: all of its records are written, or none is read by consumers of committed records. Commits when
   * `work` resolves; aborts and rejects when it rejects, or when a record could not be sent. Transactions of one id run
   * one at a time.
   *
   * @param id - the transactional id. Each process that runs at the same time needs its own; a new process takes over
   * the id of the one that it replaces, whose open transaction is aborted
   * @throws ClientError `CLIENT_FENCED` when another process has taken over the id; the error of `work`
   */
  transaction<T, Use extends string = 'call'>(
    id: string,
    work: (transaction: Passed<Use, ProcessingTransaction, ProcessingTransaction & JobTransaction>) => Promise<T>,
    options?: TransactionOptions,
  ): Promise<T>;
  /**
   * Stops taking records, waits for handlers and transactions, sends buffered records, commits, leaves the groups, and
   * closes all connections, all within one deadline. When called inside a handler, a group loop or a transaction, it
   * resolves at once, and the client closes after that code has finished.
   *
   * A record that fails before the deadline rejects only its own `send`, so await that.
   *
   * @throws CloseError that lists what was abandoned at the deadline. The client is closed anyway
   */
  close(options?: CloseOptions): Promise<void>;
}

/** Creates a client with injected ports, for simulations. */
export function createCluster(
  brokers: string | readonly string[],
  options: ConnectOptions,
  ports: ClientPorts,
): Cluster {
  check('ports of createCluster', ports, portsRule);
  const link = new ClusterLink(parseBrokers(brokers), readOptions(options), ports);
  const producer = new Producer(link);
  const sender = new TopicSender(link, producer);
  const transactions = new Transactions(link);
  const readings = new Readings(link, transactions, (topic, record) => sender.send(topic, record));
  const queues = new Queues(link, readings, {
    send: (topic, record, options) => sender.send(topic, record, options),
    sendInSequence: (topic, record, place) => sender.sendInSequence(topic, record, place),
    failIfMissing: (topic, error) => producer.failIfMissing(topic, error),
  });
  const finish = async (deadline: Deadline): Promise<readonly Partial<Abandoned>[]> => {
    const flush = async (): Promise<Partial<Abandoned>> => {
      // The work of a transaction may still call `send`.
      const unended = await transactions.close(deadline);
      readings.closeReaders();
      const unsentJobs = await queues.flush(deadline);
      return { transactions: unended, unsent: unsentJobs + (await sender.close(deadline.remainingMs)) };
    };
    return await readings.close(deadline, flush).finally(() => link.close());
  };
  let hasClosed = false;
  const close: Cluster['close'] = (options) =>
    closeWithin(link, options, async (deadline) => {
      if (hasClosed) return [];
      const abandoned = await finish(deadline);
      hasClosed = true;
      return abandoned;
    });
  const admin = createAdmin(link);
  links.set(admin, link);
  return {
    admin,
    send: sender.bindSend(),
    sendAll: sender.sendAll.bind(sender),
    // Queues are untyped internally. A schema guarantees the type of their data at run time.
    queue: queues.open.bind(queues) as Cluster['queue'],
    ping: (options) => ping(link, options),
    ...consumingOf(readings),
    transaction: (id, work, options) => readings.processing.run(id, work, options),
    close,
    [Symbol.asyncDispose]: () => close(),
  };
}
