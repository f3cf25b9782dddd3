import type { Signal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { Field } from '../../parts/field.tsx';

const prefix = 'streambus-avro:';

/** The schema that the user has given for the keys or values of a topic; empty: none. This browser keeps it. */
export function readSchema(subject: string): string {
  try {
    return window.localStorage.getItem(prefix + subject) ?? '';
  } catch {
    return '';
  }
}

function keepSchema(subject: string, schema: string): void {
  try {
    window.localStorage.setItem(prefix + subject, schema);
  } catch {
    // A browser that keeps nothing still decodes with it.
  }
}

/** Asks for an Avro schema. */
export function SchemaField({ subject, schema }: { readonly subject: string; readonly schema: Signal<string> }) {
  // It stays open while the schema is typed.
  const isOpen = useMemo(() => schema.value === '', [subject]);
  return (
    <details class="schema" open={isOpen}>
      <summary>Avro schema</summary>
      <Field label="Schema as JSON" hint="This browser keeps it for the topic.">
        <textarea
          rows={6}
          spellcheck={false}
          value={schema.value}
          onInput={({ currentTarget }) => {
            schema.value = currentTarget.value;
            keepSchema(subject, currentTarget.value);
          }}
        />
      </Field>
    </details>
  );
}
