import type { ComponentChildren } from 'preact';

/** The title of a page, with its actions. */
export function PageHead({
  title,
  children,
}: {
  readonly title: ComponentChildren;
  /** Buttons. */
  readonly children?: ComponentChildren;
}) {
  return (
    <div class="page-head">
      <h1>{title}</h1>
      {children !== undefined && <div class="actions">{children}</div>}
    </div>
  );
}
