import { useSignal } from '@preact/signals';
import type { GroupDescription, ResetRequest, ResetResult } from '@streambus/console/schemas';
import type { TargetedSubmitEvent } from 'preact';
import { useAction } from '../../api/action.ts';
import { send } from '../../api/request.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { Check, Field } from '../../parts/field.tsx';
import { formatCount } from '../../parts/format.ts';
import { notify } from '../../parts/notices.tsx';
import { Table } from '../../parts/table.tsx';
import { Text } from '../../parts/text.tsx';

type Target = ResetRequest['to']['kind'];

const targets: readonly (readonly [Target, string])[] = [
  ['beginning', 'the first record'],
  ['end', 'the end'],
  ['time', 'a time'],
  ['by', 'a number of records from here'],
  ['offset', 'an offset'],
];
const shownPartitions = 100;

/** Resets a group's offsets, after showing a preview of the changes. */
export function ResetDialog({
  group,
  path,
  onClose,
  onDone,
}: {
  readonly group: GroupDescription;
  readonly path: string;
  readonly onClose: () => void;
  readonly onDone: () => void;
}) {
  const target = useSignal<Target>('beginning');
  const preview = useSignal<{ readonly request: ResetRequest; readonly result: ResetResult } | undefined>(undefined);
  const action = useAction(async (fields: FormData | undefined) => {
    if (fields !== undefined) {
      const request = requestOf(target.value, fields);
      const result = await send<ResetResult>('POST', `${path}/reset`, { ...request, preview: true });
      preview.value = { request, result };
    } else if (preview.value !== undefined) {
      await send('POST', `${path}/reset`, preview.value.request);
      notify(`Moved ${group.group}.`);
      onDone();
      onClose();
    }
  });
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    action.run(new FormData(event.currentTarget));
  };
  // A group may have finished records after its position, which a reset to the same offset delivers again.
  const changes = preview.value?.result.partitions.filter(
    ({ from, to, isPending, effect, mayRepeat }) =>
      from !== to || isPending || mayRepeat || (effect?.repeated ?? 0) > 0 || group.type === 'share',
  );
  return (
    <Dialog
      title={
        <>
          Reset offsets of <Text value={group.group} />
        </>
      }
      onClose={onClose}
    >
      <form
        class="form"
        onSubmit={submit}
        onInput={() => {
          preview.value = undefined;
        }}
      >
        <div class="fields">
          <Field label="Continue at">
            <select
              value={target.value}
              onChange={({ currentTarget }) => {
                target.value = currentTarget.value as Target;
              }}
            >
              {targets.map(([kind, title]) => (
                <option key={kind} value={kind}>
                  {title}
                </option>
              ))}
            </select>
          </Field>
          <TargetField target={target.value} />
          <Field label="In">
            <select name="topic">
              <option value="">all topics that it reads</option>
              {group.topics.map(({ topic }) => (
                <option key={topic} value={topic}>
                  {topic}
                </option>
              ))}
            </select>
          </Field>
          <Field label="Partition">
            <input name="partition" type="number" min={0} placeholder="all" />
          </Field>
        </div>
        {group.finished !== undefined && (
          <Check label="Keep finished records: only skip unfinished ones">
            <input name="keepFinished" type="checkbox" />
          </Check>
        )}
        {changes !== undefined && <Changes changes={changes} />}
        {group.memberCount > 0 && <p class="error">Consumers of the group are connected. Stop them first.</p>}
        <ErrorText error={action.error.value} />
        <div class="buttons">
          <button type="button" onClick={onClose}>
            Cancel
          </button>
          <button type="submit" disabled={action.isBusy.value}>
            Preview
          </button>
          <button
            type="button"
            class="primary"
            disabled={action.isBusy.value || !changes?.length || group.memberCount > 0}
            onClick={() => action.run(undefined)}
          >
            Reset offsets
          </button>
        </div>
      </form>
    </Dialog>
  );
}

function TargetField({ target }: { readonly target: Target }) {
  if (target === 'time') {
    return (
      <Field label="Time" hint="In the time zone of this browser">
        <input name="time" type="datetime-local" step={1} required />
      </Field>
    );
  }
  if (target === 'by') {
    return (
      <Field label="Records" hint="With a minus, they are read again">
        <input name="records" type="number" required defaultValue={-100} />
      </Field>
    );
  }
  if (target !== 'offset') return null;
  return (
    <Field label="Offset">
      <input name="offset" type="number" min={0} required />
    </Field>
  );
}

function requestOf(kind: Target, fields: FormData): ResetRequest {
  const topic = String(fields.get('topic') ?? '');
  const partition = String(fields.get('partition') ?? '');
  const common = {
    ...(topic !== '' && { topics: [topic] }),
    ...(partition !== '' && { partition: Number(partition) }),
    ...(fields.has('keepFinished') && { keepFinished: true }),
  };
  if (kind === 'time') return { ...common, to: { kind, time: new Date(String(fields.get('time'))).toISOString() } };
  if (kind === 'by') return { ...common, to: { kind, records: Number(fields.get('records')) } };
  if (kind === 'offset') return { ...common, to: { kind, offset: Number(fields.get('offset')) } };
  return { ...common, to: { kind } };
}

function describeEffect({
  from,
  to,
  isPending,
  effect,
  mayRepeat,
  isUpperBound,
}: ResetResult['partitions'][number]): string[] {
  if (from === null) return [];
  const bound = isUpperBound ? 'up to ' : '';
  const { skipped, repeated, kept } = effect ?? { skipped: to - from, repeated: from - to, kept: 0 };
  const parts = [
    isPending && 'overrides an open transaction',
    to > from && `skips ${mayRepeat ? 'up to ' : bound}${formatCount(skipped)}`,
    repeated > 0 && `reads ${bound}${formatCount(repeated)} again`,
    kept > 0 && `keeps ${bound}${formatCount(kept)} finished`,
    mayRepeat && 'repeats any later finished records',
  ].filter((part) => typeof part === 'string');
  return parts.length === 0 ? ['reads all from there'] : parts;
}

function Changes({ changes }: { readonly changes: ResetResult['partitions'] }) {
  if (changes.length === 0) return <p role="status">Nothing would change: the group is there already.</p>;
  return (
    <>
      <Table
        label="What would change"
        rows={changes.slice(0, shownPartitions)}
        keyOf={({ topic, partition }) => `${topic}-${partition}`}
        columns={[
          { title: 'Partition', cell: ({ topic, partition }) => `${topic} ${partition}` },
          { title: 'From', isNumber: true, cell: ({ from }) => (from === null ? 'none' : formatCount(from)) },
          { title: 'To', isNumber: true, cell: ({ to }) => formatCount(to) },
          { title: 'Effect', cell: (change) => describeEffect(change).map((part) => <div key={part}>{part}</div>) },
        ]}
      />
      {changes.length > shownPartitions && (
        <p class="faint">and {formatCount(changes.length - shownPartitions)} more</p>
      )}
    </>
  );
}
