import type { CliContext } from '../base/context.ts';
import { CliError } from '../base/errors.ts';
import type { OutgoingRecord, RecordSender } from '../client/record-sender.ts';
import { toWarning } from '../options/strict.ts';
import type { Input } from '../records/input.ts';
import { createProgress } from '../records/progress.ts';
import { bytesOf, type RecordContent } from '../records/record.ts';
import { type ReadOptions, readRecords } from './produce-input.ts';
import { FileOrder, type ReadInput, sendPipeInOrder } from './produce-order.ts';
import type { ImportReview } from './produce-review.ts';

/** What one run of `produce` works with. */
export interface ProduceRun {
  readonly inputs: readonly Input[];
  readonly options: ReadOptions;
  /** Undefined unless the records are exported ones, whose order and content are reviewed. */
  readonly review: ImportReview | undefined;
  readonly context: CliContext;
  readonly stop: AbortSignal;
}

type FileOrders = ReadonlyMap<Input, FileOrder>;

interface CheckedFiles {
  readonly orders: FileOrders;
  /** The highest partition that a record names; undefined if none does. */
  readonly lastPartition: number | undefined;
}

/** A file is produced completely or not at all, as far as its content decides that. */
export async function checkFiles(run: ProduceRun): Promise<CheckedFiles> {
  const { inputs, options, review, context, stop } = run;
  const progress = createProgress(context, 'checked', true);
  const orders = new Map<Input, FileOrder>();
  let lastPartition: number | undefined;
  try {
    for (const input of inputs.filter(({ isFile }) => isFile)) {
      const order = new FileOrder();
      const onRecord = (record: RecordContent): void => {
        progress.add(1, bytesOf(record));
        if (record.partition !== undefined) lastPartition = Math.max(lastPartition ?? 0, record.partition);
        if (review === undefined) return;
        review.add(record);
        order.add(record);
      };
      await readRecords(input, options, { onRecord, stop });
      reportInterruption(input, run);
      orders.set(input, order);
    }
  } finally {
    progress.end();
  }
  for (const [input, { direction }] of orders) if (direction === 'mixed') reportDisorder(input, run);
  return { orders, lastPartition };
}

export async function sendAll(run: ProduceRun, orders: FileOrders, sender: RecordSender): Promise<void> {
  try {
    await run.review?.report();
    for (const input of run.inputs) {
      await sendInput(input, orders.get(input), run, sender).catch((thrown) => {
        // A signal ends the reading with an error, and what was read is still sent. The sender repeats its own errors.
        if (!run.stop.aborted) throw thrown;
      });
      reportInterruption(input, run);
    }
  } finally {
    await sender.finish();
  }
}

function sendInput(input: Input, order: FileOrder | undefined, run: ProduceRun, sender: RecordSender): Promise<void> {
  const { inputs, options, review, context, stop } = run;
  const warn = createWarner(context);
  const source = input.name || 'stdin';
  const read: ReadInput = (onRecord, done) =>
    readRecords(input, options, { onRecord, warn, stop: done === undefined ? stop : AbortSignal.any([stop, done]) });
  const send: RecordSender['add'] = (record) => sender.add(inputs.length > 1 ? { ...record, source } : record);
  if (review === undefined) return read(send);
  const onReversed = (): void =>
    warn(`${source} is newest first, so it is sent from its last line to its first; --as-is keeps its order`, 'order');
  if (order === undefined) {
    const reviewAndSend = async (record: OutgoingRecord): Promise<void> => {
      if (review.add(record)) await review.report();
      return send(record);
    };
    const isLive = input.name !== '' || context.isStdinFile?.() !== true;
    const onDisorder = (): void => reportDisorder(input, run);
    return sendPipeInOrder(read, reviewAndSend, { clock: context.clock, isLive, onReversed, onDisorder });
  }
  if (order.direction !== 'newestFirst') return read(send);
  onReversed();
  return order.sendReversed(read, send, stop);
}

function reportDisorder({ name }: Input, run: ProduceRun): void {
  const problem = `offsets of a partition go backwards in ${name || 'stdin'}, so older records follow newer ones`;
  reportProblem(run, `${problem}; sort the lines by offset, or add --as-is`);
}

/** Warns. @throws CliError with `--strict` */
export function reportProblem({ options, context }: Pick<ProduceRun, 'options' | 'context'>, problem: string): void {
  if (options.strict) throw new CliError('CLI_FAILED', problem);
  context.stderr.write(`streambus: ${toWarning(problem)}\n`);
}

/** A signal is an ordinary end of typing, and the only end of a pipe such as that of `tail -f`. It leaves a file incomplete. */
function reportInterruption({ name }: Input, run: ProduceRun): void {
  const { context, stop } = run;
  if (!stop.aborted || (name === '' && context.stdin.isTTY === true)) return;
  const problem = `interrupted by ${stop.reason} while reading ${name || 'stdin'}`;
  if (name !== '' || context.isStdinFile?.() === true) throw new CliError('CLI_FAILED', problem);
  reportProblem(run, problem);
}

/** Prints only the first warning of each kind. */
export function createWarner({ stderr }: CliContext): (text: string, kind?: string) => void {
  const printed = new Set<string | undefined>();
  return (text, kind) => {
    if (!printed.has(kind)) stderr.write(`streambus: ${text}\n`);
    printed.add(kind);
  };
}
