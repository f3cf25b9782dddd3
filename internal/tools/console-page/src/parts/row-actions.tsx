import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { useAction } from '../api/action.ts';
import { ConfirmDialog } from './confirm-dialog.tsx';
import { ErrorText } from './error-text.tsx';
import { notify } from './notices.tsx';

/** A change that a button makes. */
export interface RowAction {
  readonly label: string;
  /** The name of what is changed, which tells equal buttons apart. */
  readonly target: string;
  /** For a change that cannot be undone. */
  readonly confirmation?: Pick<Parameters<typeof ConfirmDialog>[0], 'action' | 'preposition' | 'isTyped'> & {
    readonly consequence: string;
  };
  /** @returns the notice to show */
  perform(): Promise<string>;
}

/** Runs the actions of a list. */
export interface RowActions {
  buttons(actions: readonly RowAction[]): ComponentChildren;
  /** The error of the last action, and the open confirmation. */
  readonly feedback: ComponentChildren;
}

/** @param refresh - is called after an action, also after a failed one, whose row may be outdated */
export function useRowActions(refresh: () => void): RowActions {
  const asked = useSignal<RowAction | undefined>(undefined);
  const hasActed = useRef(false);
  const perform = async (action: RowAction): Promise<void> => {
    hasActed.current = true;
    notify(await action.perform().finally(refresh));
  };
  const direct = useAction(perform);
  useEffect(() => {
    // The focused button has disappeared with its row.
    if (!hasActed.current || asked.value !== undefined || document.activeElement !== document.body) return;
    hasActed.current = false;
    document.getElementById('content')?.focus({ preventScroll: true });
  });
  const pending = asked.value;
  return {
    buttons: (actions) => (
      <span class="row-actions">
        {actions.map((action) => (
          <button
            key={action.label}
            type="button"
            aria-label={`${action.label} ${action.target}`}
            onClick={() => {
              if (action.confirmation === undefined) direct.run(action);
              else asked.value = action;
            }}
          >
            {action.label}
            {action.confirmation !== undefined && '…'}
          </button>
        ))}
      </span>
    ),
    feedback: (
      <>
        <ErrorText error={direct.error.value} />
        {pending?.confirmation !== undefined && (
          <ConfirmDialog
            {...pending.confirmation}
            name={pending.target}
            onConfirm={() => perform(pending)}
            onClose={() => {
              asked.value = undefined;
            }}
          >
            {pending.confirmation.consequence}
          </ConfirmDialog>
        )}
      </>
    ),
  };
}
