import { useSignal } from '@preact/signals';
import { send } from '../../api/request.ts';
import { ConfirmDialog } from '../../parts/confirm-dialog.tsx';
import { notify } from '../../parts/notices.tsx';
import { linkTo } from '../../shell/router.ts';

const warningMs = 60_000;

/** Buttons that empty and delete a topic, after a confirmation. */
export function TopicActions({ topic }: { readonly topic: string }) {
  const asked = useSignal<'empty' | 'delete' | undefined>(undefined);
  const path = `/topics/${encodeURIComponent(topic)}`;
  const close = (): void => {
    asked.value = undefined;
  };
  return (
    <>
      <button
        type="button"
        onClick={() => {
          asked.value = 'empty';
        }}
      >
        Delete records…
      </button>
      <button
        type="button"
        class="danger"
        onClick={() => {
          asked.value = 'delete';
        }}
      >
        Delete topic…
      </button>
      {asked.value === 'empty' && (
        <ConfirmDialog
          action="Delete all records of"
          name={topic}
          isTyped
          onClose={close}
          onConfirm={async () => {
            await send('DELETE', `${path}/records`);
            notify(`Deleted the records of ${topic}.`);
          }}
        >
          The records of all partitions are lost. The topic, its settings and the offsets of groups stay.
        </ConfirmDialog>
      )}
      {asked.value === 'delete' && (
        <ConfirmDialog
          action="Delete topic"
          name={topic}
          isTyped
          onClose={close}
          onConfirm={async () => {
            await send('DELETE', path, undefined, (headers) => {
              const backup = headers.get('streambus-backup');
              if (backup === 'unsaved' || backup === 'unknown')
                notify(`Warning: the backup may lack the newest records of ${topic}.`, warningMs);
            });
            notify(`Deleted ${topic}.`);
            window.location.hash = linkTo(['topics']);
          }}
        >
          Its records and settings are lost, and the offsets that groups have in it.
        </ConfirmDialog>
      )}
    </>
  );
}
