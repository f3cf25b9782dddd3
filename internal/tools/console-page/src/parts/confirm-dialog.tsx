import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { FormDialog } from './dialog.tsx';
import { Field } from './field.tsx';
import { Text } from './text.tsx';

/** Asks before something is lost, and names the thing. */
export function ConfirmDialog({
  action,
  name,
  isTyped = false,
  onConfirm,
  onClose,
  children,
}: {
  /** The action, which is also the label of the button: `Delete topic`. */
  readonly action: string;
  /** The thing, such as a topic. */
  readonly name: string;
  /** Whether the name must be typed, as for what cannot be undone. */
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
          {action} <Text value={name} />?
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
