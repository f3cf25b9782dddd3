import { type Context, createContext, Script } from 'node:vm';

/** No reasonable pattern takes longer; the event loop is blocked meanwhile. */
const maxMatchMs = 100;

const script = new Script('pattern.test(text)');
/** Created at its first use, because it takes a millisecond and heap memory. */
let context: Context | undefined;

/** Patterns that have exceeded the time. */
const tooSlow = new Set<string>();
const maxRemembered = 1000;

/** Whether a text is a valid regular expression. */
export function isPattern(pattern: string): boolean {
  try {
    return new RegExp(pattern) instanceof RegExp;
  } catch {
    return false;
  }
}

/**
 * Whether a pattern matches the whole string. Clients control the strings, and some patterns take exponential time on
 * them. A pattern that times out never matches again, and `onTooSlow` is called once for it.
 */
export function matchesWhole(pattern: string, text: string, onTooSlow: (pattern: string) => void): boolean {
  if (tooSlow.has(pattern) || !isPattern(pattern)) return false;
  context ??= createContext();
  context['pattern'] = new RegExp(`^(?:${pattern})$`);
  context['text'] = text;
  // A timeout may only mean that the process was not scheduled, so the match is retried until it has had its CPU time.
  for (const before = process.cpuUsage(); ;) {
    try {
      return script.runInContext(context, { timeout: maxMatchMs }) === true;
    } catch {
      const { user, system } = process.cpuUsage(before);
      if (user + system > (maxMatchMs * 1000) / 2) break;
    }
  }
  if (tooSlow.size >= maxRemembered) tooSlow.clear();
  tooSlow.add(pattern);
  onTooSlow(pattern);
  return false;
}
