import { type Clock, createTurns, type Turns, withDeadline } from '@streambus/runtime';

export interface AppendAttempt {
  /** Nothing was appended, because the append queue is full. Resolves when it may have room again. */
  readonly whenRoom?: (() => Promise<void>) | undefined;
}

export interface AppendOptions {
  readonly clock: Clock;
  /** Aborted when the client has disconnected. */
  readonly connection: AbortSignal;
}

/** How long to wait on a full partition before its leader is looked up again. */
const retryAfterMs = 100;

/**
 * Appends batches one after another, and waits if the append queue is full. Returning an error instead would make the
 * client resend the records after newer ones. Thousands of batches take several turns of the event loop.
 */
export function appendInOrder<Item, Attempt extends AppendAttempt>(
  items: readonly Item[],
  append: (item: Item) => Attempt,
  options: AppendOptions,
): readonly Attempt[] | Promise<readonly Attempt[]> {
  const [only] = items;
  // Most requests have one batch, and need no clock.
  const first = items.length === 1 && only !== undefined ? append(only) : undefined;
  if (first !== undefined && first.whenRoom === undefined) return [first];
  const done: Attempt[] = [];
  const turns = createTurns(options.clock);
  for (const item of items) {
    if (turns.isOver()) return appendLater(items, append, options, { done, turns });
    const attempt = append(item);
    if (attempt.whenRoom !== undefined) return appendLater(items, append, options, { done, turns });
    done.push(attempt);
  }
  return done;
}

/** The appends that have already begun, and their turns. */
interface Begun<Attempt> {
  readonly done: Attempt[];
  readonly turns: Turns;
}

/** Appends the rest, in later turns and when there is room. */
async function appendLater<Item, Attempt extends AppendAttempt>(
  items: readonly Item[],
  append: (item: Item) => Attempt,
  { clock, connection }: AppendOptions,
  { done, turns }: Begun<Attempt>,
): Promise<readonly Attempt[]> {
  for (const item of items.slice(done.length)) {
    if (turns.isOver()) await turns.next();
    let attempt = append(item);
    while (attempt.whenRoom !== undefined && !connection.aborted) {
      await soon(clock, attempt.whenRoom());
      attempt = append(item);
    }
    done.push(attempt);
  }
  return done;
}

/** Resolves when the event settles, or after a short timeout. */
async function soon(clock: Clock, event: Promise<void>): Promise<void> {
  await withDeadline(event, { clock, timeoutMs: retryAfterMs }).catch(() => {});
}
