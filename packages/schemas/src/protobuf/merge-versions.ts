import { declareAddedField } from '../base/added-fields.ts';
import { type Field, isMessage, Message, type ProtoEnum } from './model.ts';
import { isConverted } from './well-known-values.ts';

export interface MergeOptions {
  /** Whether the fields that only the writer has are added. */
  readonly addsFields: boolean;
  /** Called for each field that is added. */
  readonly onAdded: () => void;
  /** Called for a field or an enum value that is not decoded under the writer's name. */
  readonly onRenamed: () => void;
}

/** Describes the records of a writer with the names of a reader. Fields are matched by number, at every depth. */
export class VersionMerger {
  readonly #options: MergeOptions;
  /** By reader and writer. A recursive type finds itself here, because fields are read lazily. */
  readonly #merged = new Map<Message, Map<Message, Message>>();

  constructor(options: MergeOptions) {
    this.#options = options;
  }

  merge(reader: Message, writer: Message): Message {
    if (isConverted(reader) || isConverted(writer)) return reader;
    const byWriter = this.#merged.get(reader) ?? new Map<Message, Message>();
    this.#merged.set(reader, byWriter);
    const merged =
      byWriter.get(writer) ?? new Message(reader.fullName, () => this.#mergeFields(reader, writer), reader.isMapEntry);
    byWriter.set(writer, merged);
    return merged;
  }

  #mergeFields(reader: Message, writer: Message): Field[] {
    const written = writer.layout.byNumber;
    const byName = new Map(
      reader.fields.map((field) => [field.name, this.#mergeField(field, written.get(field.number))]),
    );
    for (const field of this.#options.addsFields ? writer.fields : []) {
      if (reader.layout.byNumber.has(field.number)) continue;
      this.#options.onAdded();
      const holder = byName.get(field.name);
      // A field of the reader that the writer lacks is always empty, so it can show the writer's value, if that fits.
      if (holder !== undefined && !written.has(holder.number) && hasSameShape(holder, field)) {
        const { number, wireType } = field;
        byName.set(field.name, { ...this.#mergeField(holder, field), number, wireType });
        continue;
      }
      if (holder !== undefined) this.#options.onRenamed();
      const name = holder === undefined ? field.name : `${field.name}#${field.number}`;
      const added = declareAddedField(name, reader.layout.byName.keys());
      // In a oneof of its own, it cannot displace a field of the reader.
      byName.set(name, { ...field, name, oneof: field.oneof && `${field.oneof}#added`, added });
    }
    return Array.from(byName.values(), (field, index) => ({ ...field, index }));
  }

  #mergeField(field: Field, written: Field | undefined): Field {
    if (written === undefined) return field;
    if (written.name !== field.name) this.#options.onRenamed();
    const { type, entry } = field;
    if (entry !== undefined && written.entry !== undefined)
      return { ...field, entry: this.merge(entry, written.entry) };
    if (typeof type === 'string' || typeof written.type === 'string') return field;
    if (isMessage(type)) return isMessage(written.type) ? { ...field, type: this.merge(type, written.type) } : field;
    if (!isMessage(written.type)) this.#compareEnums(type, written.type);
    return field;
  }

  #compareEnums(reader: ProtoEnum, writer: ProtoEnum): void {
    for (const [number, name] of writer.names) if (reader.names.get(number) !== name) this.#options.onRenamed();
  }
}

/** Whether the values of one field are valid for the other. */
function hasSameShape(one: Field, other: Field): boolean {
  const typeNameOf = ({ type }: Field): string => (typeof type === 'string' ? type : `${type.kind} ${type.fullName}`);
  return (
    typeNameOf(one) === typeNameOf(other) &&
    one.keyType === other.keyType &&
    (one.label === 'repeated') === (other.label === 'repeated') &&
    one.oneof === other.oneof
  );
}
