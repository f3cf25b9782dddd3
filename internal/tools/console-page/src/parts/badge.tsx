import type { ComponentChildren } from 'preact';

/** A state in a word or two. The words say it all: the colour only helps. */
export function Badge({
  tone = '',
  children,
}: {
  readonly tone?: 'good' | 'warn' | 'bad' | '';
  readonly children: ComponentChildren;
}) {
  return <span class={`badge ${tone}`}>{children}</span>;
}
