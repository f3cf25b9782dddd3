import type { ComponentChildren } from 'preact';
import { PageHead } from '../../parts/page-head.tsx';
import { Tabs } from '../../parts/tabs.tsx';
import { linkTo } from '../../shell/router.ts';

const pages = [
  ['Users', []],
  ['ACLs', ['rules']],
  ['Quotas', ['quotas']],
] as const;

/** The top of the pages for access. */
export function AccessHeader({
  current,
  children,
}: {
  readonly current: (typeof pages)[number][0];
  /** Buttons. */
  readonly children?: ComponentChildren;
}) {
  return (
    <div class="topic-head">
      <PageHead title="Access">{children}</PageHead>
      <Tabs
        label="Access"
        tabs={pages.map(([title, path]) => ({
          title,
          href: linkTo(['access', ...path]),
          isCurrent: title === current,
        }))}
      />
    </div>
  );
}
