import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { type RecordQuery, showRecords } from './record-query.ts';

const starts = [
  ['newest', 'Newest first'],
  ['oldest', 'From the beginning'],
  ['offset', 'From an offset'],
  ['time', 'From a time'],
] as const;

/** Chooses which records are shown. */
export function RecordToolbar({
  query,
  partitions,
  children,
}: {
  readonly query: RecordQuery;
  readonly partitions: number;
  readonly children: ComponentChildren;
}) {
  const filter = useSignal(query.filter);
  useEffect(() => {
    filter.value = query.filter;
  }, [query.filter, filter]);
  return (
    <form
      class="toolbar"
      onSubmit={(event) => {
        event.preventDefault();
        showRecords({ ...query, filter: filter.value.trim() });
      }}
    >
      <select
        aria-label="Where to begin"
        value={query.start}
        onChange={({ currentTarget }) => {
          showRecords({ ...query, start: currentTarget.value as RecordQuery['start'], at: '' });
        }}
      >
        {starts.map(([value, title]) => (
          <option key={value} value={value}>
            {title}
          </option>
        ))}
      </select>
      {query.start === 'offset' && (
        <input
          type="number"
          min={0}
          aria-label="Offset"
          placeholder="Offset"
          value={query.at}
          onChange={({ currentTarget }) => showRecords({ ...query, at: currentTarget.value })}
        />
      )}
      {query.start === 'time' && (
        <input
          type="datetime-local"
          step={1}
          aria-label="Time"
          value={query.at}
          onChange={({ currentTarget }) => showRecords({ ...query, at: currentTarget.value })}
        />
      )}
      <select
        aria-label="Partition"
        value={query.partition ?? ''}
        onChange={({ currentTarget: { value } }) =>
          showRecords({ ...query, partition: value === '' ? undefined : Number(value) })
        }
      >
        <option value="">All partitions</option>
        {Array.from({ length: partitions }, (_, partition) => (
          <option key={partition} value={partition}>
            Partition {partition}
          </option>
        ))}
      </select>
      <input
        type="search"
        aria-label="Filter"
        placeholder='Words, "exact text", or value.total > 100'
        title="Text in a key, value or header; or an expression such as value.total > 100 and headers.source == web"
        spellcheck={false}
        value={filter.value}
        onInput={({ currentTarget }) => {
          filter.value = currentTarget.value;
        }}
      />
      <button type="submit">Search</button>
      {children}
    </form>
  );
}
