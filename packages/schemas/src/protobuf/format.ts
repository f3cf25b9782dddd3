import { pushAll } from '../base/push-all.ts';
import type { Field, Message, ProtoEnum, ProtoFile } from './model.ts';

export interface ProtoForm {
  /** Sorts fields by number, and other unordered elements by their text. */
  readonly sorted?: boolean;
  /** Writes fully qualified type names, such as `.acme.Order`. */
  readonly fullNames?: boolean;
}

/** Formats a file in a canonical form, regardless of how its source was written. */
export function formatProto(file: ProtoFile, options: ProtoForm = {}): string {
  const { sorted: isSorted = false } = options;
  const lines = [file.syntax.startsWith('proto') ? `syntax = "${file.syntax}";` : `edition = "${file.syntax}";`];
  if (file.package !== '') lines.push(`package ${file.package};`);
  const imports = file.imports.map(({ path, kind }) => `import ${kind === '' ? '' : `${kind} `}"${path}";`);
  pushAll(lines, order(imports, isSorted));
  pushAll(lines, order(file.others, isSorted));
  for (const message of file.messages) pushAll(lines, formatMessage(message, options));
  for (const one of file.enums) pushAll(lines, formatEnum(one, isSorted));
  return `${lines.join('\n')}\n`;
}

function order(texts: readonly string[], isSorted: boolean): readonly string[] {
  return isSorted ? [...texts].sort() : texts;
}

const indent = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);

function formatMessage(message: Message, form: ProtoForm): string[] {
  return [`message ${message.name} {`, ...indent(formatBody(message, form)), '}'];
}

function formatBody(message: Message, form: ProtoForm): string[] {
  const { sorted: isSorted = false } = form;
  const fields = isSorted ? [...message.fields].sort((one, other) => one.number - other.number) : message.fields;
  const lines = [...order(message.others, isSorted)];
  const oneofs = Map.groupBy(fields, ({ oneof }) => oneof);
  for (const field of fields) {
    if (field.oneof === undefined) pushAll(lines, formatField(field, message, form));
    else if (oneofs.get(field.oneof)?.[0] === field) {
      const members = oneofs.get(field.oneof) ?? [];
      lines.push(
        `oneof ${field.oneof} {`,
        ...indent(members.flatMap((member) => formatField(member, message, form))),
        '}',
      );
    }
  }
  const groups = new Set(fields.filter(({ isGroup }) => isGroup).map(({ typeName }) => typeName));
  for (const inner of message.messages) if (!groups.has(inner.name)) pushAll(lines, formatMessage(inner, form));
  for (const inner of message.enums) pushAll(lines, formatEnum(inner, isSorted));
  return lines;
}

function formatField(field: Field, message: Message, form: ProtoForm): string[] {
  const label = field.label === '' ? '' : `${field.label} `;
  const options = field.options === '' ? '' : ` ${field.options}`;
  if (field.isGroup) {
    const group = message.messages.find(({ name }) => name === field.typeName) as Message;
    return [`${label}group ${field.typeName} = ${field.number}${options} {`, ...indent(formatBody(group, form)), '}'];
  }
  const type = form.fullNames && typeof field.type === 'object' ? `.${field.type.fullName}` : field.typeName;
  const written = field.keyType === undefined ? type : `map<${field.keyType}, ${type}>`;
  return [`${label}${written} ${field.name} = ${field.number}${options};`];
}

function formatEnum({ name, values, others }: ProtoEnum, isSorted: boolean): string[] {
  const lines = values.map(
    ({ name: value, number, options }) => `${value} = ${number}${options === '' ? '' : ` ${options}`};`,
  );
  return [`enum ${name} {`, ...indent([...order(others, isSorted), ...lines]), '}'];
}
