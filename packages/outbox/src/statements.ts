import { isObject } from '@streambus/runtime';

/** A statement that begins or ends a transaction or a savepoint. Equal names stand for the same savepoint. */
export type Control =
  { readonly kind: 'transaction' } | { readonly kind: 'savepoint' | 'release' | 'rollbackTo'; readonly name: string };

const commentsAndLiterals =
  /--.*|\/\*[\s\S]*?\*\/|\be'(?:[^'\\]|\\[\s\S])*'|'[^']*'|(?:"[^"]*")+|(\$(?!\d)\w*\$)[\s\S]*?\1/gi;
const savepointControl = /^(savepoint|release|rollback)\s+(?:(?:work|transaction)\s+)?(to\s+)?(?:savepoint\s+)?(\S+)$/i;
const transactionControl = /^(?:begin|start|commit|end|rollback|abort|prepare\s+transaction)\b/i;

/** @param query - the first argument of `query` of `pg` */
export function controlsOf(query: unknown): readonly Control[] {
  const text = isObject(query) ? Reflect.get(query, 'text') : query;
  if (typeof text !== 'string') return [];
  // A quoted name may contain spaces and semicolons.
  const statements = text.replaceAll(commentsAndLiterals, (found) =>
    found.startsWith('"') ? ` "${toHex(found.slice(1, -1))} ` : ' ',
  );
  return statements.split(';').flatMap((statement) => controlOf(statement.trim()) ?? []);
}

function controlOf(statement: string): Control | undefined {
  const [, verb = '', to, word = ''] = savepointControl.exec(statement) ?? [];
  const kind = verb.toLowerCase();
  const name = (): string => (word.startsWith('"') ? word.slice(1) : toHex(word.toLowerCase()));
  if (kind === 'savepoint' || kind === 'release') return { kind, name: name() };
  if (to !== undefined) return { kind: 'rollbackTo', name: name() };
  return transactionControl.test(statement) ? { kind: 'transaction' } : undefined;
}

function toHex(name: string): string {
  return Buffer.from(name).toString('hex');
}
