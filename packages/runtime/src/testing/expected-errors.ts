import { onProgrammingError } from '../base/programming-errors.ts';

/** The programming errors that were reported since {@link expectProgrammingErrors} was called. */
export interface ExpectedErrors extends Disposable {
  readonly errors: readonly Error[];
}

const key = Symbol.for('@streambus/runtime/expected-errors');
const shared = globalThis as { [key]?: number };

/** For a test that causes programming errors on purpose: until the result is disposed, they do not fail the test. */
export function expectProgrammingErrors(): ExpectedErrors {
  const errors: Error[] = [];
  const stopListening = onProgrammingError((error) => errors.push(error));
  shared[key] = (shared[key] ?? 0) + 1;
  return {
    errors,
    [Symbol.dispose]() {
      stopListening();
      shared[key] = (shared[key] ?? 1) - 1;
    },
  };
}

/** Whether a test expects programming errors at this moment. */
export function areProgrammingErrorsExpected(): boolean {
  return (shared[key] ?? 0) > 0;
}
