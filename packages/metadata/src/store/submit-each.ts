import { assert, type Clock, mapInTurns } from '@streambus/runtime';
import type { SingleCommand } from '../commands/commands.ts';
import type { Refusal, SingleResult } from '../commands/results.ts';
import type { MetadataState } from '../state/state.ts';
import { tryCommand } from '../state-machine/settings-check.ts';
import type { CallOptions, MetadataStore } from './store.ts';

/** A log entry is applied within one turn of the event loop on every broker. */
const maxCommandsPerEntry = 200;

export interface SubmitEachDependencies {
  readonly store: Pick<MetadataStore, 'submit' | 'read'>;
  readonly clock: Clock;
}

/**
 * Submits independent commands, many in one log entry. A refused command does not affect the others.
 *
 * @returns the refusal of each command, in their order; undefined for those that were applied
 * @throws MetadataError if the outcome of some commands is unknown
 */
export async function submitEach(
  dependencies: SubmitEachDependencies,
  commands: readonly SingleCommand[],
  call: CallOptions = {},
): Promise<readonly (Refusal | undefined)[]> {
  const results = await answersToEach(dependencies, commands, call);
  return results.map((result) => (result.status === 'refused' ? result.refusal : undefined));
}

/** The refusals that these commands would get now, in their order; undefined for those that would be applied. */
export async function checkEach(
  { store, clock }: SubmitEachDependencies,
  commands: readonly SingleCommand[],
  call: CallOptions = {},
): Promise<readonly (Refusal | undefined)[]> {
  const state = await store.read({ ...call, barrier: true });
  return mapInTurns(clock, commands, (command) => refusalOf(state, command));
}

/** The result of one of several commands. */
export type AnswerToOne =
  | { readonly status: 'applied'; readonly result: SingleResult }
  | { readonly status: 'refused'; readonly refusal: Refusal };

/** {@link submitEach}, with the results of applied commands. */
export async function answersToEach(
  { store, clock }: SubmitEachDependencies,
  commands: readonly SingleCommand[],
  call: CallOptions = {},
): Promise<readonly AnswerToOne[]> {
  // By position, because the same object may occur twice.
  const results = new Map<number, AnswerToOne>();
  const numbered = commands.map((command, position) => ({ command, position }));
  for (let at = 0; at < commands.length; at += maxCommandsPerEntry) {
    let left = numbered.slice(at, at + maxCommandsPerEntry);
    const record = (indexInBatch: number, result: AnswerToOne): void => {
      const entry = left[indexInBatch];
      if (entry !== undefined) results.set(entry.position, result);
    };
    while (left.length > 0) {
      const outcome = await store.submit({ kind: 'batch', commands: left.map(({ command }) => command) }, call);
      if (outcome.status === 'applied') {
        for (const [index, result] of outcome.result.results.entries()) record(index, { status: 'applied', result });
        break;
      }
      const { commandIndex, ...refusal } = outcome.refusal;
      record(commandIndex ?? 0, { status: 'refused', refusal });
      if (left.length === 1) break;
      // Find all other commands that would be refused now, so that the rest needs one more log entry and not one for
      // each of them.
      const state = await store.read({ ...call, barrier: true });
      await mapInTurns(clock, left, ({ command, position }) => {
        const found = results.has(position) ? undefined : refusalOf(state, command);
        if (found !== undefined) results.set(position, { status: 'refused', refusal: found });
      });
      left = left.filter(({ position }) => !results.has(position));
    }
  }
  return commands.map((command, position) => {
    const result = results.get(position);
    assert(result !== undefined, () => `the ${command.kind} that was submitted has a result`);
    return result;
  });
}

function refusalOf(state: MetadataState, command: SingleCommand): Refusal | undefined {
  const answer = tryCommand(state, command);
  return answer.status === 'refused' ? answer.refusal : undefined;
}
