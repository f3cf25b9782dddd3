import type { Clock } from '@streambus/runtime';

export interface SendAllParts<Item> {
  readonly clock: Clock;
  /** Whether the buffer is too full to take more records. */
  isFull(): boolean;
  send(record: Item): Promise<unknown>;
}

/** The longest time to take records without yielding to the event loop. */
const maxTurnMs = 5;

/**
 * Sends records with backpressure.
 *
 * @returns their number, once all are written
 * @throws the first error, once all sent records have their result; no more records are taken after it
 */
export async function sendAll<Item>(
  { clock, isFull, send }: SendAllParts<Item>,
  records: Iterable<Item> | AsyncIterable<Item>,
): Promise<number> {
  let count = 0;
  let unanswered = 0;
  const failures: unknown[] = [];
  let wake = (): void => {};
  const end = (): void => {
    unanswered--;
    wake();
  };
  const answered = (): Promise<void> =>
    new Promise((resolve) => {
      wake = resolve;
    });
  let turnBeganMs = clock.monotonicMs();
  for await (const record of records) {
    count++;
    unanswered++;
    send(record).then(end, (thrown) => {
      failures.push(thrown);
      end();
    });
    while (isFull() && unanswered > 0) await answered();
    if (clock.monotonicMs() - turnBeganMs > maxTurnMs) {
      await new Promise<void>((resolve) => clock.nextTurn(resolve));
      turnBeganMs = clock.monotonicMs();
    }
    if (failures.length > 0) break;
  }
  while (unanswered > 0) await answered();
  if (failures.length > 0) throw failures[0];
  return count;
}
