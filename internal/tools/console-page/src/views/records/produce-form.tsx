import { useSignal } from '@preact/signals';
import type { FoundRecord, NewRecord, ProducedRecord, RecordBytes } from '@streambus/console/schemas';
import type { ComponentChildren } from 'preact';
import { FormDialog } from '../../parts/dialog.tsx';
import { Field, Toggle } from '../../parts/field.tsx';
import { countOf, formatCount } from '../../parts/format.ts';
import { notify } from '../../parts/notices.tsx';
import { contentBySchema, SchemaChoiceFields, textBySchema, useSchemaChoice } from './record-schema.tsx';

/** Content without a schema. */
type PlainContent = NonNullable<NewRecord['headers']>[number]['value'];

interface HeaderRow {
  readonly name: string;
  readonly value: string;
  /** The original value, which may be binary. */
  readonly content?: RecordBytes;
  /** Whether the original has an empty name, unlike a row that is not filled in. */
  readonly isUnnamed?: boolean;
}

export interface ProduceProperties {
  readonly topic: string;
  readonly partitions: number;
  /** The record that the form is prefilled with. */
  readonly model: FoundRecord | undefined;
  readonly onClose: () => void;
}

interface FormProperties extends ProduceProperties {
  /** The partition of the model in `topic`. The hash of its key may name another, because clients differ in their hashes. */
  readonly modelPartition: number | undefined;
  readonly onSend: (record: NewRecord) => Promise<ProducedRecord>;
  /** Stands above the error and the buttons. */
  readonly footer?: ComponentChildren;
  readonly children?: ComponentChildren;
}

const asModel = 'model';

export function ProduceForm({
  topic,
  partitions,
  model,
  modelPartition,
  onSend,
  footer,
  onClose,
  children,
}: FormProperties) {
  const keySchema = useSchemaChoice(topic, 'key', model?.key);
  const valueSchema = useSchemaChoice(topic, 'value', model?.value);
  const isTombstone = useSignal(model?.value === null);
  const isWithoutKey = useSignal(false);
  const headers = useSignal<readonly HeaderRow[]>(
    model?.headers.map(({ name, value }) => ({ name, value: textOf(value), content: value, isUnnamed: name === '' })) ??
      [],
  );
  const produce = async (fields: FormData): Promise<void> => {
    const text = (name: string): string => String(fields.get(name) ?? '').replaceAll('\r\n', '\n');
    const key = isWithoutKey.value
      ? null
      : (contentBySchema(keySchema, model?.key, text('key')) ??
        unchanged(model?.key, text('key'), '') ??
        (text('key') === '' ? null : text('key')));
    const value = isTombstone.value
      ? null
      : (contentBySchema(valueSchema, model?.value, text('value')) ??
        unchanged(model?.value, text('value')) ??
        text('value'));
    const outdated = [
      ...(hasLostSchema(key, model?.key) ? ['__key_schema_id'] : []),
      ...(hasLostSchema(value, model?.value) ? ['__value_schema_id'] : []),
    ];
    const partition = choosePartition(text('partition'), isSame(key, model?.key) ? modelPartition : undefined);
    const record: NewRecord = {
      key,
      value,
      headers: headers.value.filter((header) => isSent(header) && !outdated.includes(header.name)).map(toHeader),
      ...(partition !== undefined && { partition }),
    };
    const produced = await onSend(record);
    notify(`Appended to partition ${produced.partition} at offset ${formatCount(produced.offset)}.`);
  };
  // Such a key shows as an empty field, like a null key.
  const isKeyHidden = model !== undefined && model.key !== null && textOf(model.key) === '';
  return (
    <FormDialog title={`Produce a record to ${topic}`} submit="Produce" isWide onSubmit={produce} onClose={onClose}>
      {children}
      <div class="fields">
        <Field label="Key" hint={isKeyHidden ? undefined : 'Empty: no key'}>
          <input
            name="key"
            autocomplete="off"
            spellcheck={false}
            disabled={isWithoutKey.value}
            placeholder={hintOf(model?.key)}
            defaultValue={textBySchema(keySchema, model?.key) ?? textOf(model?.key)}
          />
        </Field>
        <Field label="Partition">
          <select name="partition">
            {modelPartition !== undefined && (
              <option value={asModel}>{modelPartition}, unless the key is changed</option>
            )}
            <option value="">By the key</option>
            {Array.from({ length: partitions }, (_, partition) => (
              <option key={partition} value={partition}>
                {partition}
              </option>
            ))}
          </select>
        </Field>
      </div>
      {isKeyHidden && <Toggle label="Without the key" isOn={isWithoutKey} />}
      {keySchema.subject.value !== '' && <SchemaChoiceFields choice={keySchema} />}
      <SchemaChoiceFields choice={valueSchema} />
      <Field label="Value">
        <textarea
          name="value"
          rows={8}
          spellcheck={false}
          disabled={isTombstone.value}
          placeholder={hintOf(model?.value)}
          defaultValue={textBySchema(valueSchema, model?.value) ?? textOf(model?.value)}
        />
      </Field>
      <Toggle label="Tombstone: no value, which deletes the key on a compacted topic" isOn={isTombstone} />
      <HeaderFields
        headers={headers.value}
        onChange={(changed) => {
          headers.value = changed;
        }}
      />
      {footer}
    </FormDialog>
  );
}

/** @returns undefined to let the key choose */
function choosePartition(choice: string, ofModel: number | undefined): number | undefined {
  if (choice === asModel) return ofModel;
  return choice === '' ? undefined : Number(choice);
}

function isSent({ name, isUnnamed }: HeaderRow): boolean {
  return name !== '' || isUnnamed === true;
}

function toHeader({ name, value, content }: HeaderRow): { name: string; value: PlainContent } {
  return { name, value: content === null && value === '' ? null : (unchanged(content, value) ?? value) };
}

function isSame(sent: NewRecord['value'], original: RecordBytes | undefined): boolean {
  if (sent === null) return original === null;
  if (typeof sent === 'string') return sent === original?.text;
  return 'base64' in sent && sent.base64 === original?.base64;
}

/** Whether plain text replaces content that had a schema, so that a schema id in a header no longer describes it. */
function hasLostSchema(sent: NewRecord['value'], original: RecordBytes | undefined): boolean {
  const isBinary = original?.decoded !== undefined && original.schema?.type !== 'JSON';
  return isBinary && typeof sent === 'string' && !isSame(sent, original);
}

function HeaderFields({
  headers,
  onChange,
}: {
  readonly headers: readonly HeaderRow[];
  readonly onChange: (headers: readonly HeaderRow[]) => void;
}) {
  const change = (index: number, part: Partial<HeaderRow>): void =>
    onChange(headers.map((header, at) => (at === index ? { ...header, ...part } : header)));
  return (
    <fieldset class="header-fields">
      <legend class="unseen">Headers</legend>
      {headers.map(({ name, value, content }, index) => (
        <div key={index}>
          <input
            aria-label={`Name of header ${index + 1}`}
            placeholder="Header"
            value={name}
            onInput={({ currentTarget }) => change(index, { name: currentTarget.value })}
          />
          <input
            aria-label={`Value of header ${index + 1}`}
            placeholder={hintOf(content) ?? 'Value'}
            value={value}
            onInput={({ currentTarget }) => change(index, { value: currentTarget.value })}
          />
          <button
            type="button"
            aria-label={`Remove header ${index + 1}`}
            onClick={() => onChange(headers.filter((_, at) => at !== index))}
          >
            ×
          </button>
        </div>
      ))}
      <button type="button" class="plain" onClick={() => onChange([...headers, { name: '', value: '' }])}>
        Add a header
      </button>
    </fieldset>
  );
}

function textOf(content: RecordBytes | undefined): string {
  return content?.text ?? '';
}

/** Describes what is sent if the field is left empty. */
function hintOf(content: RecordBytes | undefined): string | undefined {
  if (content === undefined || content === null || textOf(content) !== '') return undefined;
  return content.size === 0 ? 'Empty, as in the record' : `${countOf(content.size, 'byte')}, as in the record`;
}

/** Returns the content of the record unless something else was written. Form fields have no binary content, and change line breaks. */
function unchanged(
  content: RecordBytes | undefined,
  written: string,
  lineBreak: '' | '\n' = '\n',
): PlainContent | undefined {
  if (content === undefined || content === null) return undefined;
  const { text, base64 = '' } = content;
  if (text === undefined) return written === '' ? { base64 } : undefined;
  return written === text.replace(/\r\n?|\n/g, lineBreak) || written === text ? text : undefined;
}
