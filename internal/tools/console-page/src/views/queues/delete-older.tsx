import { useSignal } from '@preact/signals';
import { FormDialog } from '../../parts/dialog.tsx';
import { Field } from '../../parts/field.tsx';
import { notify } from '../../parts/notices.tsx';
import { Text } from '../../parts/text.tsx';
import { timeZone } from '../../parts/time.tsx';
import { noteOnRemoval, removeSelected } from './job-actions.ts';
import type { Selection } from './job-states.tsx';

/** A button and its dialog, which deletes the selected jobs that ended before a time. */
export function DeleteOlder({ selection, onChange }: { readonly selection: Selection; readonly onChange: () => void }) {
  const { queue, state, key } = selection;
  const isOpen = useSignal(false);
  const remove = async (fields: FormData): Promise<void> => {
    const beforeMs = new Date(String(fields.get('before'))).getTime();
    if (!(beforeMs <= Date.now())) throw new Error('The time must be in the past.');
    notify(await removeSelected(selection, beforeMs).finally(onChange));
  };
  return (
    <>
      <button
        type="button"
        onClick={() => {
          isOpen.value = true;
        }}
      >
        Delete older…
      </button>
      {isOpen.value && (
        <FormDialog
          title={
            <>
              Delete older {state} jobs of {key !== undefined && 'the key '}
              <Text value={key ?? queue} />?
            </>
          }
          submit="Delete jobs"
          isDangerous
          onSubmit={remove}
          onClose={() => {
            isOpen.value = false;
          }}
        >
          <Field label={`Ended before (${timeZone})`}>
            <input name="before" type="datetime-local" required />
          </Field>
          <p>{noteOnRemoval(state)}</p>
        </FormDialog>
      )}
    </>
  );
}
