import { fieldPath, type Incompatibility, type Roles } from '../base/incompatibility.ts';
import type { Message } from './model.ts';

/** What one of the writer's records can put into a oneof of the reader: a value for each plain field and each oneof. */
interface Sources {
  plainFields: number;
  readonly oneofs: Set<string>;
  /** The fields that the writer has elsewhere, for the message. */
  readonly movedNames: string[];
}

/**
 * Finds the reader's oneofs for which a record can have several values. The reader would keep only the last.
 *
 * With `oneof payment { card; voucher }`, a writer's plain fields `card` and `voucher` give two values. They give one
 * if the writer lacks `voucher`, or has both in a oneof of any name.
 */
export function* findOneofClashes(
  reader: Message,
  writer: Message,
  parent: string,
  roles: Roles,
): Iterable<Incompatibility> {
  for (const [oneof, { plainFields, oneofs, movedNames }] of sourcesByOneof(reader, writer)) {
    if (plainFields + oneofs.size <= 1) continue;
    yield {
      code: plainFields > 1 ? 'MULTIPLE_FIELDS_MOVED_TO_ONEOF' : 'FIELD_MOVED_TO_EXISTING_ONEOF',
      path: fieldPath(parent, oneof),
      message: `${movedNames.join(', ')} can be set beside other fields of this oneof in ${roles.writer}`,
    };
  }
}

function sourcesByOneof(reader: Message, writer: Message): Map<string, Sources> {
  const all = new Map<string, Sources>();
  for (const { number, oneof } of reader.fields) {
    const written = writer.layout.byNumber.get(number);
    if (oneof === undefined || written === undefined) continue;
    const sources: Sources = all.get(oneof) ?? { plainFields: 0, oneofs: new Set(), movedNames: [] };
    all.set(oneof, sources);
    if (written.oneof === undefined) sources.plainFields++;
    else sources.oneofs.add(written.oneof);
    if (written.oneof !== oneof) sources.movedNames.push(written.name);
  }
  return all;
}
