import { useSignal } from '@preact/signals';
import type { FoundRecord, RecordPage, Topic } from '@streambus/console/schemas';
import { useEffect, useMemo } from 'preact/hooks';
import { ApiError } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { EmptyState } from '../../parts/empty-state.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { countOf, formatCount, nameAll } from '../../parts/format.ts';
import { TopicHeader } from '../../parts/topic-header.tsx';
import type { ViewProperties } from '../../shell/router.ts';
import { useLetterStates } from './dead-letters.ts';
import { ProduceDialog } from './produce-dialog.tsx';
import { RecordFeed } from './record-feed.ts';
import { fileOf, queryOf, type RecordQuery, startOf } from './record-query.ts';
import { RecordTable } from './record-table.tsx';
import { RecordToolbar } from './record-toolbar.tsx';

/** If a topic has more partitions, the user must choose one. */
const maxPartitionsRead = 128;

export function RecordsView({ names, parameters }: ViewProperties) {
  const { topic = '' } = names;
  const { value, error } = useResource<Topic>(`/topics/${encodeURIComponent(topic)}`);
  const form = useSignal<{ readonly model: FoundRecord | undefined } | undefined>(undefined);
  const partitions = value.value?.partitions;
  const requested = queryOf(topic, parameters);
  const query = {
    ...requested,
    partition: requested.partition ?? ((partitions ?? 0) > maxPartitionsRead ? 0 : undefined),
  };
  return (
    <>
      <TopicHeader topic={topic} current="Records">
        <button
          type="button"
          class="primary"
          disabled={partitions === undefined}
          onClick={() => {
            form.value = { model: undefined };
          }}
        >
          Produce a record
        </button>
      </TopicHeader>
      <ErrorText error={error.value} />
      {partitions !== undefined && (
        <>
          <Records
            key={JSON.stringify(query)}
            query={query}
            partitions={partitions}
            onRepeat={(model) => {
              form.value = { model };
            }}
          />
          {form.value !== undefined && (
            <ProduceDialog
              topic={topic}
              partitions={partitions}
              model={form.value.model}
              onClose={() => {
                form.value = undefined;
              }}
            />
          )}
        </>
      )}
    </>
  );
}

function Records({
  query,
  partitions,
  onRepeat,
}: {
  readonly query: RecordQuery;
  readonly partitions: number;
  readonly onRepeat: (record: FoundRecord) => void;
}) {
  const feed = useMemo(() => new RecordFeed(query), []);
  useEffect(() => feed.open(), [feed]);
  const records = feed.records.value;
  const letters = useLetterStates(query.topic, records);
  const offline = feed.partitions.value.filter(({ endOffset }) => endOffset === null);
  const { value: error } = feed.error;
  const isFilterRefused = error instanceof ApiError && error.code === 'INVALID_FILTER';
  return (
    <>
      <RecordToolbar query={query} partitions={partitions}>
        {feed.canBeLive && (
          <button
            type="button"
            class="live"
            aria-pressed={feed.isLive.value}
            title="Shows new records as they are appended"
            onClick={() => feed.setLive(!feed.isLive.value)}
          >
            Live
          </button>
        )}
        {records.length > 0 && <SaveLinks query={query} partitions={feed.partitions.value} />}
      </RecordToolbar>
      {startOf(query) === undefined && <p class="faint">Enter the {query.start} to begin with.</p>}
      {offline.length > 0 && (
        <p class="error" role="alert">
          Without the records of{' '}
          {nameAll(
            'partition',
            offline.map(({ partition }) => partition),
          )}
          , which {offline.length === 1 ? 'has' : 'have'} no leader.
        </p>
      )}
      <ErrorText error={error ?? letters.error} />
      {query.filter !== '' && !isFilterRefused && <Progress feed={feed} />}
      {feed.filterAdvice.value !== undefined && <p class="faint">{feed.filterAdvice.value}</p>}
      {feed.isSkipping.value && <p class="faint">Records arrive faster than they can be shown. Some are left out.</p>}
      <NewRecords feed={feed} />
      {records.length > 0 && (
        <RecordTable
          topic={query.topic}
          records={records}
          stateOf={letters.stateOf}
          onOpen={(isOpen) => feed.hold(isOpen)}
          onRepeat={onRepeat}
        />
      )}
      {records.length === 0 && feed.state.value === 'done' && <Nothing query={query} isWhole={offline.length === 0} />}
      {records.length > 0 && feed.state.value === 'stopped' && (
        <div>
          <button type="button" onClick={() => void feed.readMore()}>
            {query.start === 'newest' ? 'Show older records' : 'Show more records'}
          </button>
        </div>
      )}
    </>
  );
}

/** The default limit of an export, which a spreadsheet can still open. */
const csvRows = 1_000_000;

function SaveLinks({
  query,
  partitions,
}: {
  readonly query: RecordQuery;
  readonly partitions: RecordPage['partitions'];
}) {
  const offsets = partitions.reduce(
    (sum, { startOffset, endOffset }) => sum + (endOffset ?? 0) - (startOffset ?? 0),
    0,
  );
  return (
    <span class="faint" title="All records that match">
      Save as{' '}
      <a href={fileOf(query, 'csv')} download>
        CSV
      </a>{' '}
      {offsets > csvRows && `(at most ${formatCount(csvRows)} rows) `}
      or{' '}
      <a href={fileOf(query, 'json')} download>
        JSON
      </a>
    </span>
  );
}

/** Shows the records that have arrived while the list kept its place. */
function NewRecords({ feed }: { readonly feed: RecordFeed }) {
  const { length } = feed.waiting.value;
  if (length === 0) return null;
  return (
    <div class="float">
      <button type="button" class="primary" onClick={() => feed.showWaiting()}>
        {feed.hasMoreWaiting.value ? `More than ${countOf(length, 'new record')}` : countOf(length, 'new record')}
      </button>
    </div>
  );
}

/** The progress of a search. */
function Progress({ feed }: { readonly feed: RecordFeed }) {
  return (
    <div class="toolbar">
      <progress aria-label="Progress of the search" value={feed.progress.value} max={1} />
      <span class="faint">
        {formatCount(feed.records.value.length)} found in {formatCount(feed.scanned.value)} records
      </span>
      {feed.state.value === 'reading' && (
        <button type="button" onClick={() => feed.stop()}>
          Stop
        </button>
      )}
      {feed.state.value === 'stopped' && (
        <button type="button" onClick={() => void feed.readMore()}>
          Continue
        </button>
      )}
    </div>
  );
}

/** @param isWhole - whether every partition was read */
function Nothing({ query, isWhole }: { readonly query: RecordQuery; readonly isWhole: boolean }) {
  if (!isWhole) return <EmptyState title="No records in the partitions that can be read" />;
  if (query.filter !== '') return <EmptyState title="No record matches the filter" />;
  if (query.start !== 'newest' && query.start !== 'oldest') return <EmptyState title="No records from there on" />;
  return (
    <EmptyState title="No records yet">
      <p>They appear here as soon as a client sends them.</p>
      <code>echo hello | streambus produce {query.topic}</code>
    </EmptyState>
  );
}
