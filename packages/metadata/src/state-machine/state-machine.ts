import {
  checkArgument,
  checkFields,
  InvariantError,
  is,
  isPromise,
  Listeners,
  type Logger,
  reportIfProgrammingError,
  silentLogger,
  toError,
} from '@streambus/runtime';
import type { MetadataCommand } from '../commands/commands.ts';
import type { CommandAnswer } from '../commands/results.ts';
import { emptyState } from '../state/content.ts';
import { diffStates, type MetadataDelta, StateComparison } from '../state/delta.ts';
import type { MetadataState } from '../state/state.ts';
import { applyCommand } from './apply-command.ts';
import { checkState } from './check-state.ts';
import { StateBuilder, type StateParts } from './state-builder.ts';

/** Called with the changes of every step, in order. */
export type DeltaListener = (delta: MetadataDelta, state: MetadataState) => void;

/** A replica of the state, which applies the commands of a log in order. */
export interface MetadataStateMachine {
  /** The state after the last applied command. */
  readonly state: MetadataState;
  /** Applies a command. It is applied or refused when this returns. */
  apply(command: MetadataCommand): CommandAnswer;
  /** The immutable state to write to a snapshot. */
  snapshot(): MetadataState;
  /** Replaces the state by that of a snapshot. Asserts its invariants. */
  restore(state: MetadataState): void;
  /**
   * Starts to replace the state in parts, so that neither the whole encoded state must be in memory nor one turn of the
   * event loop takes long. The state changes only when the restore is finished; an unfinished one can be dropped.
   */
  beginRestore(): MetadataRestore;
  /**
   * Calls back after every applied command and every restored snapshot; returns a function that ends it. An error of a
   * listener is logged, and the other listeners are still called; an InvariantError is rethrown.
   */
  onDelta(listener: DeltaListener): () => void;
}

/** A state that will replace the current one. */
export interface MetadataRestore extends StateParts {
  /**
   * After {@link StateParts.end}: replaces the state and notifies the listeners of the differences. Asserts that there
   * is no {@link StateParts.violation}.
   */
  finish(): void;
}

export interface MetadataStateMachineDependencies {
  readonly logger?: Logger;
}

/** Makes a replica with the empty state. */
export function createMetadataStateMachine(dependencies: MetadataStateMachineDependencies = {}): MetadataStateMachine {
  checkFields('createMetadataStateMachine', dependencies, { logger: is.optional(is.logger) });
  return new StateMachine(dependencies.logger ?? silentLogger);
}

class Restore extends StateBuilder implements MetadataRestore {
  readonly #take: (state: MetadataState) => void;

  constructor(comparison: StateComparison | undefined, take: (state: MetadataState) => void) {
    super((topic) => comparison?.add(topic));
    this.#take = take;
  }

  finish(): void {
    this.#take(this.build());
  }
}

class StateMachine implements MetadataStateMachine {
  readonly #logger: Logger;
  readonly #listeners = new Listeners<DeltaListener>();
  #state: MetadataState = emptyState();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  get state(): MetadataState {
    return this.#state;
  }

  apply(command: MetadataCommand): CommandAnswer {
    const transition = applyCommand(this.#state, command);
    this.#state = transition.state;
    if (this.#listeners.size > 0 && transition.delta !== undefined) this.#publish(transition.delta);
    return transition.answer;
  }

  snapshot(): MetadataState {
    return this.#state;
  }

  restore(state: MetadataState): void {
    checkState(state);
    this.#replace(state, undefined);
  }

  beginRestore(): MetadataRestore {
    const comparison = this.#listeners.size > 0 ? new StateComparison(this.#state) : undefined;
    return new Restore(comparison, (state) => this.#replace(state, comparison));
  }

  onDelta(listener: DeltaListener): () => void {
    checkArgument('listener', listener, is.function);
    return this.#listeners.add(listener);
  }

  #replace(after: MetadataState, comparison: StateComparison | undefined): void {
    const before = this.#state;
    this.#state = after;
    if (this.#listeners.size === 0) return;
    // The comparison made during the restore is valid only if nothing was applied since it started.
    this.#publish(comparison?.before === before ? comparison.finish(after) : diffStates(before, after));
  }

  #publish(delta: MetadataDelta): void {
    const broken: InvariantError[] = [];
    const log = (error: unknown): void =>
      this.#logger.error({ err: toError(error), version: delta.version }, 'a metadata listener failed');
    this.#listeners.tell((listener) => {
      try {
        const result: unknown = listener(delta, this.#state);
        if (isPromise(result)) result.catch(log);
      } catch (error) {
        reportIfProgrammingError(error);
        if (error instanceof InvariantError) broken.push(error);
        else log(error);
      }
    });
    if (broken[0] !== undefined) throw broken[0];
  }
}
