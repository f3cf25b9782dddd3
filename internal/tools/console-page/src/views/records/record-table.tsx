import { useSignal } from '@preact/signals';
import type { FoundRecord, RecordBytes } from '@streambus/console/schemas';
import { formatTime } from '../../parts/format.ts';
import { Text } from '../../parts/text.tsx';
import { timeZone } from '../../parts/time.tsx';
import { previewOf } from './content.ts';
import type { LetterState } from './dead-letters.ts';
import { LetterBadge, RecordDetails } from './record-details.tsx';
import { keyOf } from './record-feed.ts';

/** Records, one in a line. A line opens to show the whole record. */
export function RecordTable({
  topic,
  records,
  stateOf,
  onOpen,
  onRepeat,
}: {
  readonly topic: string;
  readonly records: readonly FoundRecord[];
  readonly stateOf: (record: FoundRecord) => LetterState | undefined;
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
                <Preview content={record.value} state={stateOf(record)} isValue />
              </button>
              {isOpen && (
                <RecordDetails topic={topic} record={record} letterState={stateOf(record)} onRepeat={onRepeat} />
              )}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function Preview({
  content,
  state,
  isValue = false,
}: {
  readonly content: RecordBytes;
  readonly state?: LetterState | undefined;
  readonly isValue?: boolean;
}) {
  const style = isValue ? 'preview value' : 'preview';
  const badge = state !== undefined && state !== 'pending' && <LetterBadge state={state} />;
  if (content === null)
    return (
      <span class={`${style} faint`}>
        {badge}
        {isValue ? 'tombstone' : ''}
      </span>
    );
  return (
    <span class={(content.decoded ?? content.text) === undefined ? `${style} binary` : style}>
      {badge}
      <Text value={previewOf(content)} length={400} />
    </span>
  );
}
