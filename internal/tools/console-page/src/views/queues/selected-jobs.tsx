import type { JobCounts, QueueStatus } from '@streambus/console/schemas';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { useResource } from '../../api/resource.ts';
import { ErrorText } from '../../parts/error-text.tsx';
import { formatCount } from '../../parts/format.ts';
import { Text } from '../../parts/text.tsx';
import { pathOfQueue } from './job-actions.ts';
import { JobList } from './job-list.tsx';
import { countIn, linkToJobs, type Selection, StateBar, StateDot, statesOf, stateTitles } from './job-states.tsx';

const refreshMs = 2000;

/** The counts and the jobs of a queue, or of one of its keys. @param children - shown between them */
export function SelectedJobs({
  selection,
  status,
  onChange,
  children,
}: {
  readonly selection: Selection;
  readonly status: QueueStatus;
  readonly onChange: () => void;
  readonly children: ComponentChildren;
}) {
  const { queue, state, key } = selection;
  const { canSelectJobs } = status;
  const path = canSelectJobs || key !== undefined ? `${pathOfQueue(queue)}/counts` : undefined;
  const { value, error, refresh } = useResource<JobCounts>(path, { key }, refreshMs);
  // The queue's counts must never stand in for those of a key.
  const counts =
    key === undefined
      ? { ...status.counts, completed: status.keptJobs ?? 0, cancelled: value.value?.cancelled ?? 0 }
      : value.value;
  return (
    <>
      {key !== undefined && <KeyHeading value={key} back={linkToJobs(queue, state)} />}
      {key !== undefined && <ErrorText error={error.value} />}
      {counts !== undefined && (
        <>
          <nav class="job-counts" aria-label="Jobs by state">
            {statesOf(status)
              .filter((each) => each !== 'cancelled' || each === state || counts.cancelled > 0)
              .map((each) => (
                <a key={each} href={linkToJobs(queue, each, key)} aria-current={each === state ? 'page' : undefined}>
                  <span>
                    {each !== 'all' && <StateDot state={each} />}
                    {stateTitles[each]}
                  </span>{' '}
                  <strong class={each === 'failed' && counts.failed > 0 ? 'error' : undefined}>
                    {formatCount(countIn(counts, each))}
                  </strong>
                </a>
              ))}
          </nav>
          <StateBar counts={counts} />
          {children}
          <JobList
            key={JSON.stringify(selection)}
            selection={selection}
            canSelectJobs={canSelectJobs}
            total={countIn(counts, state)}
            onChange={() => {
              refresh();
              onChange();
            }}
          />
        </>
      )}
    </>
  );
}

function KeyHeading({ value, back }: { readonly value: string; readonly back: string }) {
  const heading = useRef<HTMLHeadingElement>(null);
  // The link to a key can be far down the same page.
  useEffect(() => heading.current?.focus(), [value]);
  return (
    <div class="toolbar key-heading">
      <h2 ref={heading} tabindex={-1}>
        Jobs with the key <Text value={value} />
      </h2>
      <a href={back}>Show all keys</a>
    </div>
  );
}
