import { parseArgs } from 'node:util';
import { readInteger, readNumber, readParts } from '../options.ts';

const parts = ['single', 'awaited', 'handler'] as const;
const systems = ['streambus', 'flat', 'kafka', 'nats'] as const;
/** A record begins with a sequence number. */
const minRecordBytes = 4;
/** A batch must fit into the flat pipeline's buffers. */
const maxRecordBytes = 10_000;

export type System = (typeof systems)[number];

/** One workload for three brokers. */
export interface Cell {
  /** Latency ends at the acknowledgement (`awaited`) or in a consumer's handler. */
  readonly part: 'awaited' | 'handler';
  readonly callers: number;
  readonly partitions: number;
}

export interface Plan {
  readonly systems: readonly System[];
  readonly single: { readonly partitions: readonly number[]; readonly recordBytes: number };
  readonly cluster: { readonly cells: readonly Cell[]; readonly recordBytes: number };
  readonly rounds: number;
  /** Once after a system has started, so that its code is compiled. */
  readonly firstWarmUpMs: number;
  /** Before each window. */
  readonly warmUpMs: number;
  readonly windowMs: number;
}

/** Reads the command line. @throws OptionError */
export function readPlan(): Plan {
  const { values } = parseArgs({
    options: {
      only: { type: 'string' },
      systems: { type: 'string' },
      partitions: { type: 'string' },
      callers: { type: 'string', default: '1,50' },
      'record-bytes': { type: 'string' },
      rounds: { type: 'string', default: '3' },
      seconds: { type: 'string', default: '4' },
      'first-warm-up-seconds': { type: 'string', default: '10' },
    },
  });
  const only = readParts('only', values.only, parts);
  const partitionsOf = (part: (typeof parts)[number], usual: string): readonly number[] =>
    only.includes(part) ? readCounts('partitions', values.partitions ?? usual) : [];
  const cellsOf = (part: Cell['part'], callers: number): readonly Cell[] =>
    partitionsOf(part, '1,12,100').map((partitions) => ({ part, callers, partitions }));
  const recordBytesOr = (usual: string): number =>
    readInteger('record-bytes', values['record-bytes'] ?? usual, minRecordBytes, maxRecordBytes);
  const awaited = readCounts('callers', values.callers).flatMap((callers) => cellsOf('awaited', callers));
  const windowMs = readNumber('seconds', values.seconds, 0.1) * 1000;
  return {
    systems: readParts('systems', values.systems, systems),
    single: { partitions: partitionsOf('single', '1,100,1000'), recordBytes: recordBytesOr('100') },
    cluster: { cells: [...awaited, ...cellsOf('handler', 1)], recordBytes: recordBytesOr('1000') },
    rounds: readInteger('rounds', values.rounds, 1, 1000),
    firstWarmUpMs: readNumber('first-warm-up-seconds', values['first-warm-up-seconds'], 0) * 1000,
    warmUpMs: windowMs / 2,
    windowMs,
  };
}

/** Ascending, so that no cell is measured beside the partitions of a larger one. */
function readCounts(name: string, text: string): readonly number[] {
  const counts = text.split(',').map((one) => readInteger(name, one, 1, 100_000));
  return [...new Set(counts)].toSorted((a, b) => a - b);
}
