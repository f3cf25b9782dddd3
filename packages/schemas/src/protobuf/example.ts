import { ExampleBudget } from '../base/example-budget.ts';
import { setOwn } from '../base/json.ts';
import { defaultOf } from './decode.ts';
import { type Field, isMessage, type Message } from './model.ts';
import { isConverted } from './well-known-values.ts';

/** Deeper messages are left out, so that the example stays within the nesting limit of records. */
const maxExampleDepth = 100;

/** Creates a value with all fields of a message except recursive ones. @throws SchemaError if it is too large */
export function createMessageExample(message: Message): unknown {
  return createMessage(message, new ExampleBudget(), new Set());
}

function createMessage(message: Message, budget: ExampleBudget, open: Set<Message>): unknown {
  budget.spend();
  if (isConverted(message)) return defaultOf(message);
  open.add(message);
  const value: Record<string, unknown> = {};
  const oneofs = new Set<string>();
  for (const field of message.fields) {
    const { type, oneof } = field;
    const isRepeating = isMessage(type) && (open.has(type) || open.size >= maxExampleDepth);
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
  return typeof type === 'object' ? type.numbers.keys().next().value : defaultOf(type);
}
