import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { FormDialog } from './dialog.tsx';
import { Field } from './field.tsx';
import { Text } from './text.tsx';

/** Asks for confirmation before a destructive action, and names its target. */
export function ConfirmDialog({
  action,
  preposition,
  name,
  isTyped = false,
  onConfirm,
  onClose,
  children,
}: {
  /** The action, which is also the label of the button: `Delete topic`. */
  readonly action: string;
  /** Stands between the action and the name in the title. */
  readonly preposition?: string;
  /** The name of the target, such as a topic. */
  readonly name: string;
  /** Whether the user must type the name, as for irreversible actions. */
  readonly isTyped?: boolean;
  readonly onConfirm: () => Promise<void>;
  readonly onClose: () => void;
  /** Describes what will be lost. */
  readonly children: ComponentChildren;
}) {
  const typed = useSignal('');
  return (
    <FormDialog
      title={
        <>
          {action} {preposition} <Text value={name} />?
        </>
      }
      submit={action}
      isDangerous
      isReady={!isTyped || typed.value === name}
      onSubmit={onConfirm}
      onClose={onClose}
    >
      <div>{children}</div>
      {isTyped && (
        <Field label="Type the name to confirm">
          <input
            autocomplete="off"
            spellcheck={false}
            value={typed.value}
            onInput={({ currentTarget }) => {
              typed.value = currentTarget.value;
            }}
          />
        </Field>
      )}
    </FormDialog>
  );
}
