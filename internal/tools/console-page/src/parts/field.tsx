import type { Signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';

/** A form field with its name above, and a hint below. */
export function Field({
  label,
  hint,
  children,
}: {
  readonly label: string;
  readonly hint?: ComponentChildren;
  /** One `input`, `select` or `textarea`. */
  readonly children: ComponentChildren;
}) {
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: The control is among the children.
    <label class="field">
      <span class="label">{label}</span>
      {children}
      {hint !== undefined && <span class="hint">{hint}</span>}
    </label>
  );
}

/** A checkbox followed by its label. */
export function Check({
  label,
  children,
}: {
  readonly label: ComponentChildren;
  readonly children: ComponentChildren;
}) {
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: The control is among the children.
    <label class="check">
      {children}
      <span>{label}</span>
    </label>
  );
}

/** A {@link Check} whose state is in a signal. */
export function Toggle({ label, isOn }: { readonly label: string; readonly isOn: Signal<boolean> }) {
  return (
    <Check label={label}>
      <input
        type="checkbox"
        checked={isOn.value}
        onChange={({ currentTarget }) => {
          isOn.value = currentTarget.checked;
        }}
      />
    </Check>
  );
}

/** A search box that writes to `text` with every keystroke. */
export function SearchField({ label, text }: { readonly label: string; readonly text: Signal<string> }) {
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={label}
      value={text.value}
      onInput={({ currentTarget }) => {
        text.value = currentTarget.value;
      }}
    />
  );
}
