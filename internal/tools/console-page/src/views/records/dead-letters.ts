import { signal, useSignal } from '@preact/signals';
import type { DeadLetterPosition, DeadLetterReplay, DeadLetterStates, FoundRecord } from '@streambus/console/schemas';
import { useEffect } from 'preact/hooks';
import { query, send } from '../../api/request.ts';

/** The headers of KIP-1191, which share groups and the client add to a dead letter. */
const prefix = '__dlq.errors.';
/** The limit of a request, and of the records in a list. */
const maxLetters = 1000;

export type LetterState = DeadLetterStates['states'][number];

/** The failed record that a dead letter stands for. A field is empty if its header is missing. */
export interface DeadLetter {
  readonly source: string;
  readonly partition: string;
  readonly offset: string;
  readonly timestamp: string;
  readonly cause: string;
  /** The dead letter without the headers that describe the failure. */
  readonly record: FoundRecord;
}

/** Returns undefined for any other record. */
export function readDeadLetter(record: FoundRecord): DeadLetter | undefined {
  const header = (suffix: string): string =>
    record.headers.findLast(({ name }) => name === `${prefix}${suffix}`)?.value?.text ?? '';
  const source = header('topic');
  if (!/^[\w.-]{1,249}$/.test(source)) return undefined;
  return {
    source,
    partition: header('partition'),
    offset: header('offset'),
    timestamp: header('timestamp'),
    cause: header('cause') || header('message'),
    record: { ...record, headers: record.headers.filter(({ name }) => !name.startsWith(prefix)) },
  };
}

const positionOf = ({ partition, offset, timeMs }: FoundRecord): DeadLetterPosition => ({ partition, offset, timeMs });
const pathOf = (topic: string): string => `/topics/${encodeURIComponent(topic)}/dead-letters`;

/** Counts the attempts to change receipts, after which the states are read again. */
const changes = signal(0);

export async function resolveLetter<Result = void>(
  action: 'replay' | 'dismiss',
  topic: string,
  record: FoundRecord,
  body?: Omit<DeadLetterReplay, 'letter'>,
): Promise<Result> {
  try {
    return await send<Result>('POST', `${pathOf(topic)}/${action}`, { ...body, letter: positionOf(record) });
  } finally {
    changes.value += 1;
  }
}

interface LetterStates {
  /** Undefined for other records, and while the state is unknown. */
  stateOf(record: FoundRecord): LetterState | undefined;
  readonly error: Error | undefined;
}

/** Reads the states of the dead letters among these records. A live list has only one request at a time. */
export function useLetterStates(topic: string, records: readonly FoundRecord[]): LetterStates {
  const nameOf = ({ partition, offset, timeMs }: DeadLetterPosition): string =>
    `${topic}-${partition}-${offset}@${timeMs}`;
  const letters = records.filter(readDeadLetter).slice(0, maxLetters).map(positionOf);
  const wanted = `${changes.value} ${letters.map(nameOf)}`;
  const last = useSignal<{ wanted?: string; states?: ReadonlyMap<string, LetterState | undefined>; error?: Error }>({});
  const isReading = useSignal(false);
  const read = async (): Promise<void> => {
    isReading.value = true;
    try {
      const { states } = await query<DeadLetterStates>(`${pathOf(topic)}/states`, { letters });
      last.value = { wanted, states: new Map(letters.map((letter, index) => [nameOf(letter), states[index]])) };
    } catch (thrown) {
      const reason = thrown instanceof Error ? thrown.message : String(thrown);
      last.value = { wanted, error: new Error(`Cannot tell which dead letters were replayed or dismissed: ${reason}`) };
    }
    isReading.value = false;
  };
  useEffect(() => {
    if (letters.length > 0 && !isReading.value && last.value.wanted !== wanted) void read();
  }, [wanted, isReading.value]);
  const { states, error } = last.value;
  return { stateOf: (record) => states?.get(nameOf(record)), error: letters.length > 0 ? error : undefined };
}
