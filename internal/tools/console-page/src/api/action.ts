import { type ReadonlySignal, useSignal } from '@preact/signals';

/** Something that the user starts, such as saving a form. */
export interface Action<Value> {
  readonly isBusy: ReadonlySignal<boolean>;
  readonly error: ReadonlySignal<Error | undefined>;
  run(value: Value): void;
}

/** Runs `perform` when the user asks for it, once at a time, and keeps its error until the next run. */
export function useAction<Value = void>(perform: (value: Value) => Promise<void>): Action<Value> {
  const isBusy = useSignal(false);
  const error = useSignal<Error | undefined>(undefined);
  const run = async (value: Value): Promise<void> => {
    if (isBusy.value) return;
    isBusy.value = true;
    error.value = undefined;
    try {
      await perform(value);
    } catch (thrown) {
      error.value = thrown instanceof Error ? thrown : new Error(String(thrown));
    }
    isBusy.value = false;
  };
  return { isBusy, error, run: (value) => void run(value) };
}
