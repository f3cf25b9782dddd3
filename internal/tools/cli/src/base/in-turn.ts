import { toError } from '@streambus/runtime';
import { CliError } from './errors.ts';

/** The outcome of a change to several items. */
export interface DoneInTurn<Item> {
  readonly done: readonly Item[];
  /** Throws the errors of the others. */
  throwFailures(): void;
}

/** Changes one thing after the other. A failure does not hide which changes were made, and does not stop the others. */
export async function doInTurn<Item>(
  items: readonly Item[],
  change: (item: Item) => Promise<void>,
): Promise<DoneInTurn<Item>> {
  const done: Item[] = [];
  const failures: string[] = [];
  for (const item of items) {
    try {
      await change(item);
      done.push(item);
    } catch (thrown) {
      failures.push(toError(thrown).message);
    }
  }
  return {
    done,
    throwFailures() {
      if (failures.length > 0) throw new CliError('CLI_FAILED', failures.join('\n'));
    },
  };
}
