import { assert, type Clock, mapInTurns } from '@streambus/runtime';
import type { SingleCommand } from '../commands/commands.ts';
import type { Refusal, SingleResult } from '../commands/results.ts';
import type { MetadataState } from '../state/state.ts';
import { applyCommand } from '../state-machine/apply-command.ts';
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
  const results = new Map<SingleCommand, AnswerToOne>();
  const refuse = (command: SingleCommand, refusal: Refusal): void => {
    results.set(command, { status: 'refused', refusal });
  };
  for (let at = 0; at < commands.length; at += maxCommandsPerEntry) {
    let left = commands.slice(at, at + maxCommandsPerEntry);
    while (left.length > 0) {
      const outcome = await store.submit({ kind: 'batch', commands: left }, call);
      if (outcome.status === 'applied') {
        for (const [index, result] of outcome.result.results.entries()) {
          const command = left[index];
          if (command !== undefined) results.set(command, { status: 'applied', result });
        }
        break;
      }
      const { commandIndex, ...refusal } = outcome.refusal;
      const refused = left[commandIndex ?? 0];
      if (refused !== undefined) refuse(refused, refusal);
      // Find all other commands that would be refused now, so that the rest needs one more log entry and not one for
      // each of them.
      const state = await store.read({ ...call, barrier: true });
      await mapInTurns(clock, left, (command) => {
        const found = results.has(command) ? undefined : refusalOf(state, command);
        if (found !== undefined) refuse(command, found);
      });
      left = left.filter((command) => !results.has(command));
    }
  }
  return commands.map((command) => {
    const result = results.get(command);
    assert(result !== undefined, () => `the ${command.kind} that was submitted has a result`);
    return result;
  });
}

function refusalOf(state: MetadataState, command: SingleCommand): Refusal | undefined {
  const { answer } = applyCommand(state, command);
  return answer.status === 'refused' ? answer.refusal : undefined;
}
