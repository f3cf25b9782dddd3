// Serves subjects in whose names earlier releases stored an alternative notation of a context.

import { refuse } from '../base/registry-error.ts';
import type { RegistryState } from './state.ts';
import { completeContext, normalizeContext, pseudoContextOf } from './subject-name.ts';

/** The context that `/contexts/NAME` selects. @throws RegistryError BAD_REQUEST */
export function resolvePathContext(state: RegistryState, name: string): string {
  if (state.hasPseudoContext(name)) return name;
  const context = normalizeContext(name);
  return context.includes(':') ? refuse('BAD_REQUEST', `the context "${name}" must not contain a colon`) : context;
}

/** `:.staging` is the context `:.staging:`, unless a subject has this name. */
export function resolveSubjectOrContext(state: RegistryState, name: string): string {
  return state.subjects.has(name) ? name : completeContext(name);
}

/** Whether a new subject with this name would change what a notation of a context selects. */
export function hidesContext(state: RegistryState, subject: string): boolean {
  const name = pseudoContextOf(subject);
  if (name === undefined) return completeContext(subject) !== subject;
  return !state.hasPseudoContext(name) && (state.findContext(normalizeContext(name))?.size ?? 0) > 0;
}
