import { ExampleBudget } from '../base/example-budget.ts';
import { isObject, setOwn } from '../base/json.ts';
import { decodeMessage } from './decode.ts';
import { type Field, isMessage, type Message } from './model.ts';

/** Creates a value with all fields of a message except recursive ones. @throws SchemaError if it is too large */
export function createMessageExample(message: Message): unknown {
  return createMessage(message, new ExampleBudget(), new Set());
}

function createMessage(message: Message, budget: ExampleBudget, open: Set<Message>): unknown {
  budget.spend();
  const wellKnown = message.fullName.startsWith('google.protobuf.') ? emptyOf(message) : undefined;
  if (wellKnown !== undefined && !isObject(wellKnown)) return wellKnown;
  open.add(message);
  const value: Record<string, unknown> = {};
  const oneofs = new Set<string>();
  for (const field of message.fields) {
    const { type, oneof } = field;
    const isRepeating = isMessage(type) && open.has(type);
    if (isRepeating || (oneof !== undefined && oneofs.has(oneof))) continue;
    if (oneof !== undefined) oneofs.add(oneof);
    setOwn(value, field.name, createField(field, budget, open));
  }
  open.delete(message);
  return value;
}

function createField({ type, label, keyType }: Field, budget: ExampleBudget, open: Set<Message>): unknown {
  const value = isMessage(type) ? createMessage(type, budget, open) : createSingle(type);
  budget.spend();
  if (keyType !== undefined) return { [keyType === 'string' ? 'key' : keyType === 'bool' ? 'true' : '1']: value };
  return label === 'repeated' ? [value] : value;
}

function createSingle(type: Exclude<Field['type'], Message>): unknown {
  if (typeof type === 'object') return type.values[0]?.name;
  if (type === 'string') return '';
  if (type === 'bytes') return new Uint8Array();
  return type === 'bool' ? false : 0;
}

function emptyOf(message: Message): unknown {
  return decodeMessage(new Uint8Array(), message);
}
