import { useSignal } from '@preact/signals';
import type { FoundRecord, RecordBytes } from '@streambus/console/schemas';
import { formatTime } from '../../parts/format.ts';
import { Text } from '../../parts/text.tsx';
import { timeZone } from '../../parts/time.tsx';
import { previewOf } from './content.ts';
import { RecordDetails } from './record-details.tsx';
import { keyOf } from './record-feed.ts';

/** Records, one in a line. A line opens to show the whole record. */
export function RecordTable({
  topic,
  records,
  onOpen,
  onRepeat,
}: {
  readonly topic: string;
  readonly records: readonly FoundRecord[];
  /** Called when a record is opened, and when none is open any more. */
  readonly onOpen: (isOpen: boolean) => void;
  readonly onRepeat: (record: FoundRecord) => void;
}) {
  const opened = useSignal<string | undefined>(undefined);
  return (
    <div class="table records">
      <div class="record-line record-titles" aria-hidden="true">
        <span title={timeZone}>Time, {timeZone}</span>
        <span class="number">Partition</span>
        <span class="number">Offset</span>
        <span>Key</span>
        <span>Value</span>
      </div>
      <ul aria-label="Records">
        {records.map((record) => {
          const key = keyOf(record);
          const isOpen = opened.value === key;
          return (
            <li key={key}>
              <button
                type="button"
                class="record-line"
                aria-expanded={isOpen}
                onClick={() => {
                  opened.value = isOpen ? undefined : key;
                  onOpen(!isOpen);
                }}
              >
                <span class="time">{formatTime(record.timeMs)}</span>
                <span class="number">
                  <span class="small-only">Partition </span>
                  {record.partition}
                </span>
                <span class="number">
                  <span class="small-only">offset </span>
                  {record.offset}
                </span>
                <Preview content={record.key} />
                <Preview content={record.value} isValue />
              </button>
              {isOpen && <RecordDetails topic={topic} record={record} onRepeat={onRepeat} />}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function Preview({ content, isValue = false }: { readonly content: RecordBytes; readonly isValue?: boolean }) {
  const style = isValue ? 'preview value' : 'preview';
  if (content === null) return <span class={`${style} faint`}>{isValue ? 'tombstone' : ''}</span>;
  return (
    <span class={(content.decoded ?? content.text) === undefined ? `${style} binary` : style}>
      <Text value={previewOf(content)} length={400} />
    </span>
  );
}
