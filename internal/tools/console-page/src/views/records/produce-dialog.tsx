import { useSignal } from '@preact/signals';
import type { DeadLetterReplay, FoundRecord, NewRecord, ProducedRecord, Topic } from '@streambus/console/schemas';
import { useAction } from '../../api/action.ts';
import { ApiError, get, send } from '../../api/request.ts';
import { useResource } from '../../api/resource.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { ErrorText } from '../../parts/error-text.tsx';
import { Check } from '../../parts/field.tsx';
import { linkTo } from '../../shell/router.ts';
import { hasCut } from './content.ts';
import { type DeadLetter, readDeadLetter, resolveLetter } from './dead-letters.ts';
import { ProduceForm, type ProduceProperties } from './produce-form.tsx';

/** A dead letter goes back to the topic in which it failed; any other record goes to `topic`. */
export function ProduceDialog(properties: ProduceProperties) {
  const { topic, model, onClose } = properties;
  const letter = model && readDeadLetter(model);
  if (letter !== undefined) return <ReturnDialog topic={topic} letter={letter} onClose={onClose} />;
  const produce = (record: NewRecord) =>
    send<ProducedRecord>('POST', `/topics/${encodeURIComponent(topic)}/records`, record);
  return <ProduceForm {...properties} modelPartition={model?.partition} onSend={produce} />;
}

/** Each is offered once the broker has refused the replay with its code. */
const overrides = [
  {
    code: 'RECEIPTS_UNAVAILABLE',
    option: 'withoutReceipt',
    label: 'Send it without a receipt; a replay may send it too',
  },
  { code: 'ALREADY_RESOLVED', option: 'again', label: 'Send it although it was replayed or dismissed' },
  { code: 'MAY_OVERWRITE', option: 'overwrite', label: 'Allow it to replace newer values of its key' },
] as const;

interface LetterProperties {
  readonly letter: DeadLetter;
  readonly onClose: () => void;
}

function ReturnDialog({ topic, letter, onClose }: LetterProperties & { readonly topic: string }) {
  const { source, partition } = letter;
  const described = useResource<Topic>(`/topics/${source}`);
  // Dead letters often omit the value. Sending that back would be a tombstone, which deletes the key.
  const model = useSignal(letter.record.value === null ? undefined : letter.record);
  const refusals = useSignal<readonly string[]>([]);
  const chosen = useSignal<Pick<DeadLetterReplay, (typeof overrides)[number]['option']>>({});
  const replay = async (record: NewRecord): Promise<ProducedRecord> => {
    try {
      return await resolveLetter<ProducedRecord>('replay', topic, letter.record, { source, record, ...chosen.value });
    } catch (thrown) {
      if (thrown instanceof ApiError) refusals.value = [...refusals.value, thrown.code];
      throw thrown;
    }
  };
  if (model.value === undefined)
    return (
      <NoValueDialog
        letter={letter}
        onClose={onClose}
        onLoad={(original) => {
          model.value = original;
        }}
      />
    );
  return (
    <ProduceForm
      topic={source}
      partitions={described.value.value?.partitions ?? 0}
      model={model.value}
      modelPartition={/^\d{1,9}$/.test(partition) ? Number(partition) : undefined}
      onSend={replay}
      onClose={onClose}
      footer={overrides
        .filter(({ code }) => refusals.value.includes(code))
        .map(({ option, label }) => (
          <Check key={option} label={label}>
            <input
              type="checkbox"
              onChange={({ currentTarget }) => {
                chosen.value = { ...chosen.value, [option]: currentTarget.checked };
              }}
            />
          </Check>
        ))}
    >
      <p>
        This dead letter goes back to the topic in which it failed, without its <code>__dlq.errors</code> headers. All
        groups that read that topic receive it. It then counts as replayed, also if you edit it.
      </p>
      {letter.record.value === null && letter.timestamp === '' && (
        <p>Check the content: if {source} was recreated, another record has the offset of the one that failed.</p>
      )}
      <ErrorText error={described.error.value} />
    </ProduceForm>
  );
}

function NoValueDialog({
  letter,
  onLoad,
  onClose,
}: LetterProperties & { readonly onLoad: (original: FoundRecord) => void }) {
  const { source, partition, offset, timestamp } = letter;
  const load = useAction(async () => {
    const place = `${encodeURIComponent(partition)}/records/${encodeURIComponent(offset)}`;
    const original = await get<FoundRecord>(`/topics/${source}/partitions/${place}`);
    if (timestamp !== '' && timestamp !== `${original.timeMs}`)
      throw new Error(`${source} no longer has the record that failed.`);
    if (hasCut(original))
      throw new Error('The record is too large for this form. Use "streambus dead-letters replay".');
    onLoad(original);
  });
  return (
    <Dialog title="This dead letter has no value" onClose={onClose}>
      <p>
        Its content can be loaded from{' '}
        <a href={linkTo(['topics', source, 'records', partition, offset])} onClick={onClose}>
          the failed record in {source}
        </a>
        .
      </p>
      <ErrorText error={load.error.value} />
      <div class="buttons">
        <button type="button" onClick={onClose}>
          Close
        </button>
        <button type="button" class="primary" disabled={load.isBusy.value} onClick={() => load.run()}>
          Load the record
        </button>
      </div>
    </Dialog>
  );
}
