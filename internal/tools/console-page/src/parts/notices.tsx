import { signal } from '@preact/signals';

const current = signal<readonly { readonly id: number; readonly text: string }[]>([]);
let lastId = 0;

/** Shows a confirmation for a few seconds. */
export function notify(text: string, shownMs = 5000): void {
  lastId += 1;
  const id = lastId;
  current.value = [...current.value, { id, text }];
  window.setTimeout(() => {
    current.value = current.value.filter((notice) => notice.id !== id);
  }, shownMs);
}

/** Shows what {@link notify} was called with, also to a screen reader. */
export function Notices() {
  return (
    <div class="notices" role="status">
      {current.value.map(({ id, text }) => (
        <div key={id} class="notice">
          {text}
        </div>
      ))}
    </div>
  );
}
