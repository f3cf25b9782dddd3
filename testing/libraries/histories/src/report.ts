import type { Operation } from './history.ts';

/** What a check found. */
export type LinearizabilityReport<Input, Output> =
  | { readonly verdict: 'linearizable' }
  /** The search was abandoned. */
  | { readonly verdict: 'undecided' }
  | {
      readonly verdict: 'violated';
      /** As many operations as can be explained, in an order that explains them. */
      readonly explained: readonly Operation<Input, Output>[];
      /** The operation that returned next after those, and has no place behind them. */
      readonly unexplained: Operation<Input, Output>;
    };
