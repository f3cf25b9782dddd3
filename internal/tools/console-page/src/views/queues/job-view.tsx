import type { JobDescription, QueueStatus, RecordBytes } from '@streambus/console/schemas';
import { ApiError } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { PageHead } from '../../parts/page-head.tsx';
import { useRowActions } from '../../parts/row-actions.tsx';
import { CopyButton } from '../../parts/snippet.tsx';
import { Text } from '../../parts/text.tsx';
import { Time, timeZone } from '../../parts/time.tsx';
import { linkTo, type ViewProperties } from '../../shell/router.ts';
import { Fact } from '../lists/figures.tsx';
import { bestFormat, show } from '../records/content.ts';
import { Preview } from '../records/preview.tsx';
import { actionsOfJob, pathOfQueue } from './job-actions.ts';
import { JobBadges, KeyLink, StateBadge, Worker } from './job-parts.tsx';
import { durationOf, linkToJobs, stateOf } from './job-states.tsx';

const refreshMs = 2000;
/** Browsers are slow to lay out a megabyte of text. The copy button copies all of it. */
const shownCharacters = 20_000;

/** One job with its data, progress, result and error. */
export function JobView({ names: { queue = '', id = '' } }: ViewProperties) {
  const path = `${pathOfQueue(queue)}/jobs/${encodeURIComponent(id)}`;
  const { value, error, refresh } = useResource<JobDescription>(path, {}, refreshMs);
  const canSelectJobs = useResource<QueueStatus>(pathOfQueue(queue)).value.value?.canSelectJobs === true;
  const actions = useRowActions(refresh);
  const isGone = error.value instanceof ApiError && error.value.code === 'JOB_NOT_FOUND';
  const job = isGone ? undefined : value.value;
  return (
    <>
      <div class="topic-head">
        <a href={job === undefined ? linkTo(['queues', queue]) : linkToJobs(queue, stateOf(job))}>
          ← Queue <Text value={queue} />
        </a>
        <PageHead
          title={
            <>
              <Text value={value.value?.id ?? id} /> {job !== undefined && <StateBadge job={job} />}{' '}
              {job !== undefined && <JobBadges job={job} />}
            </>
          }
        >
          {job !== undefined && actions.buttons(actionsOfJob(queue, job, canSelectJobs))}
        </PageHead>
      </div>
      <ErrorText error={isGone ? undefined : error.value} />
      {actions.feedback}
      {isGone && (
        <EmptyState title="No such job">
          <p>
            A job is removed once it is cancelled or deleted. A completed or aborted one stays only for its{' '}
            <code>keepMs</code>.
          </p>
        </EmptyState>
      )}
      {job !== undefined && <Details queue={queue} job={job} canSelectJobs={canSelectJobs} />}
    </>
  );
}

function Details({
  queue,
  job,
  canSelectJobs,
}: {
  readonly queue: string;
  readonly job: JobDescription;
  readonly canSelectJobs: boolean;
}) {
  const keptFromMs = job.keepMs === 0 ? null : (job.completedMs ?? job.cancelledMs);
  const duration = durationOf(job);
  const times = [
    ['Added', job.addedMs],
    ['Due', job.dueMs],
    ['Started', job.startedMs],
    job.cancelledMs === null ? (['Failed', job.failedMs] as const) : (['Cancelled', job.cancelledMs] as const),
    ['Completed', job.completedMs],
    [
      job.keepId && job.state === 'completed' ? 'Kept with its id until' : 'Kept until',
      keptFromMs === null ? null : keptFromMs + job.keepMs,
    ],
  ] as const;
  return (
    <>
      <dl class="facts">
        <Fact name="Failed attempts">{job.attempts}</Fact>
        {job.maxAttempts !== null && <Fact name="Maximum attempts">{job.maxAttempts}</Fact>}
        {duration !== null && <Fact name="Duration">{duration}</Fact>}
        {job.crashes !== null && <Fact name="Crashes">{job.crashes}</Fact>}
        {job.key !== null && (
          <Fact name="Key">
            <KeyLink queue={queue} value={job.key} canSelectJobs={canSelectJobs} />{' '}
            <span class="faint">({job.keyConcurrency} at a time)</span>
          </Fact>
        )}
        {job.worker !== null && (
          <Fact name="Worker">
            <Worker job={job} />
          </Fact>
        )}
        {times.map(
          ([title, ms]) =>
            ms !== null && (
              <Fact key={title} name={title}>
                <Time ms={ms} />
              </Fact>
            ),
        )}
        <Fact name="Time zone">{timeZone}</Fact>
      </dl>
      {job.error !== null && job.cancelledMs === null && (
        <Block title="Last error" text={errorText(job.error, job.stack)} />
      )}
      {job.resultError !== null && <Block title="Why the result was not kept" text={job.resultError} />}
      {job.result !== null && <Block title="Result" text={textOf(job.result)} />}
      {job.progress !== null && <Block title="Progress" text={textOf(job.progress)} />}
      <Block title="Data" text={textOf(job.data)} />
      {job.headers.length > 0 && (
        <section class="panel">
          <h2>Headers</h2>
          <dl class="headers">
            {job.headers.map(({ name, value }, index) => (
              <div key={index}>
                <dt>
                  <Text value={name} />
                </dt>
                <dd>
                  <Preview bytes={value} />
                </dd>
              </div>
            ))}
          </dl>
        </section>
      )}
    </>
  );
}

function textOf(bytes: RecordBytes): string {
  return bytes === null ? 'null' : show(bytes, bestFormat(bytes));
}

/** The stack of a JavaScript error begins with its message, unless that was changed later. */
function errorText({ name, message }: NonNullable<JobDescription['error']>, stack: string): string {
  return stack !== '' && stack.includes(message) ? stack : `${name}: ${message}\n${stack}`.trimEnd();
}

function Block({ title, text }: { readonly title: string; readonly text: string }) {
  return (
    <section class="panel content" aria-label={title}>
      <div class="content-head">
        <h2>{title}</h2>
        <CopyButton text={text} />
      </div>
      <pre tabindex={0}>
        <Text value={text} length={shownCharacters} hasLines />
      </pre>
    </section>
  );
}
