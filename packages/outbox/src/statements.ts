import { isObject } from '@streambus/runtime';

/** What a query begins or ends. */
export type Boundary = 'transaction' | 'savepoint';

const commentsAndLiterals =
  /--.*|\/\*[\s\S]*?\*\/|\be'(?:[^'\\]|\\[\s\S])*'|'[^']*'|"[^"]*"|(\$(?!\d)\w*\$)[\s\S]*?\1/gi;
const savepointControl = /(?:^|;)\s*(?:savepoint|release|rollback\s+(?:work\s+|transaction\s+)?to)\b/i;
const transactionControl = /(?:^|;)\s*(?:begin|start|commit|end|rollback|abort|prepare\s+transaction)\b/i;

/** @param query - the first argument of `query` of `pg` */
export function boundaryOf(query: unknown): Boundary | undefined {
  const text = isObject(query) ? Reflect.get(query, 'text') : query;
  if (typeof text !== 'string') return undefined;
  const statements = text.replaceAll(commentsAndLiterals, ' ');
  if (savepointControl.test(statements)) return 'savepoint';
  return transactionControl.test(statements) ? 'transaction' : undefined;
}
