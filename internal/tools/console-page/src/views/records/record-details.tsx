import type { FoundRecord } from '@streambus/console/schemas';
import { useAction } from '../../api/action.ts';
import { useResource } from '../../api/resource.ts';
import { Badge } from '../../parts/badge.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { formatBytes, formatCount } from '../../parts/format.ts';
import { notify } from '../../parts/notices.tsx';
import { Text } from '../../parts/text.tsx';
import { Time, timeZone } from '../../parts/time.tsx';
import { linkTo } from '../../shell/router.ts';
import { Facts } from '../lists/figures.tsx';
import { hasCut, previewOf } from './content.ts';
import { ContentView } from './content-view.tsx';
import { type LetterState, readDeadLetter, resolveLetter } from './dead-letters.ts';

/** Shows all details of a record. */
export function RecordDetails({
  topic,
  record,
  letterState,
  onRepeat,
}: {
  readonly topic: string;
  /** Its contents may be cut. */
  readonly record: FoundRecord;
  readonly letterState: LetterState | undefined;
  /** Opens the form with the contents of the record. */
  readonly onRepeat: (record: FoundRecord) => void;
}) {
  const isCut = hasCut(record);
  const path = `/topics/${encodeURIComponent(topic)}/partitions/${record.partition}/records/${record.offset}`;
  const { value, error } = useResource<FoundRecord>(isCut ? path : undefined);
  const whole = isCut ? value.value : record;
  const link = linkTo(['topics', topic, 'records', `${record.partition}`, `${record.offset}`]);
  const letter = whole && readDeadLetter(whole);
  const dismiss = useAction(async () => {
    await resolveLetter('dismiss', topic, record);
    notify('Dismissed. Replays skip this dead letter.');
  });
  return (
    <div class="record-details">
      <RecordFacts record={record} />
      <ErrorText error={error.value} />
      {whole === undefined && error.value === undefined && <p class="faint">Loading …</p>}
      {whole !== undefined && (
        <>
          {letter !== undefined && <Failure cause={letter.cause} state={letterState} />}
          <Headers headers={whole.headers} />
          <ContentView topic={topic} title="Key" content={whole.key} />
          <ContentView topic={topic} title="Value" content={whole.value} />
          <div class="toolbar">
            <button type="button" disabled={hasCut(whole)} onClick={() => onRepeat(whole)}>
              Produce again …
            </button>
            {letterState === 'pending' && (
              <button type="button" disabled={dismiss.isBusy.value} onClick={() => dismiss.run()}>
                Dismiss
              </button>
            )}
            {link !== window.location.hash && <a href={link}>Link to this record</a>}
          </div>
          <ErrorText error={dismiss.error.value} />
        </>
      )}
    </div>
  );
}

function Failure({ cause, state }: { readonly cause: string; readonly state: LetterState | undefined }) {
  return (
    <section class="content">
      <h2>Dead letter {state !== undefined && <LetterBadge state={state} />}</h2>
      <p class="letter-cause">
        <Text value={cause} length={10_000} hasLines />
      </p>
    </section>
  );
}

const tones = { pending: 'warn', replayed: 'good', dismissed: '' } as const;

export function LetterBadge({ state }: { readonly state: LetterState }) {
  return <Badge tone={tones[state]}>{state}</Badge>;
}

function RecordFacts({ record }: { readonly record: FoundRecord }) {
  const { producer } = record;
  const facts = [
    [`Time, ${timeZone}`, <Time key="time" ms={record.timeMs} />],
    ['set by', record.timeType === 'create' ? 'the producer' : 'the broker'],
    ['Partition', record.partition],
    ['Offset', formatCount(record.offset)],
    ['Size', formatBytes(record.size)],
    ['Compression', record.compression],
    ['Leader epoch', record.leaderEpoch],
    ...(producer === null
      ? []
      : ([
          ['Producer', `${producer.id}, epoch ${producer.epoch}`],
          ['Sequence', producer.sequence],
          ['Transaction', producer.isTransactional ? 'yes' : 'no'],
        ] as const)),
  ] as const;
  return <Facts facts={facts} />;
}

function Headers({ headers }: Pick<FoundRecord, 'headers'>) {
  if (headers.length === 0) return null;
  return (
    <section class="content">
      <h2>Headers</h2>
      <dl class="headers">
        {headers.map(({ name, value }, index) => (
          <div key={index}>
            <dt>
              <Text value={name} />
            </dt>
            <dd>
              {value === null ? <span class="faint">null</span> : <Text value={previewOf(value)} length={10_000} />}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
