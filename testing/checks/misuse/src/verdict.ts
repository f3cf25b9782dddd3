import { setImmediate as nextTurn } from 'node:timers/promises';
import { inspect } from 'node:util';
import { type Mutation, omitted, replaced } from './mutations.ts';
import type { Subjects, Target } from './subjects.ts';
import { Hang, Trial } from './trial.ts';
import { watchProcess } from './watch-process.ts';

export const hangs = 'hangs';

/** What V8 says when a wrong value has gone unchecked. Such a message may contain the right name by chance. */
const ofLanguage =
  /Cannot (read|set|destructure|convert|use 'in')|is not (a function|iterable|async iterable|a constructor)|called on non-object/;

const failure = 'the callback fails on purpose';
/** Each misspelling and each failure is new, because a process warning appears only once. */
let failures = 0;
let misspellings = 0;

interface Attempt {
  readonly target: Target;
  readonly args: readonly unknown[];
  /** The logs, warnings and reported errors so far. */
  output(): string;
}

/** Makes one call. @returns what is wrong, if anything */
export async function judge(subjects: Subjects, name: string, mutation: Mutation): Promise<string | undefined> {
  using watched = watchProcess();
  const t = new Trial();
  const shared = subjects.sharedTrial;
  const [sharedLines, sharedReports] = [shared.logger.lines.length, shared.reported.length];
  const output = (): string => {
    const lines = [...t.logger.lines, ...shared.logger.lines.slice(sharedLines)];
    const reported = [...t.reported, ...shared.reported.slice(sharedReports)];
    return textOf([
      ...lines.filter(({ level }) => level === 'warn' || level === 'error'),
      ...reported,
      ...watched.warnings,
    ]);
  };
  const describe = (thrown: unknown): string => (thrown instanceof Hang ? hangs : `breaks: ${summary(thrown)}`);
  const run = async (): Promise<string | undefined> => {
    const target = await subjects.target(name, t);
    return judges[mutation.kind]({ target, args: await target.args(), output }, mutation);
  };
  const verdict = await run().catch(describe);
  const ofClosing = await t.close().catch(describe);
  // Node reports unhandled rejections after the turn.
  await nextTurn();
  if (verdict === hangs || ofClosing === hangs) return hangs;
  const escaped = [...watched.escaped, ...t.uncaught];
  if (escaped.length > 0) return `uncaught: ${summary(escaped[0])}`;
  const [bug] = watched.programmingErrors;
  return verdict ?? (bug && `reported as a bug in StreamBus: ${summary(bug)}`);
}

const judges: Record<Mutation['kind'], (attempt: Attempt, mutation: Mutation) => Promise<string | undefined>> = {
  async wrong({ target, args }, { path, value, names }) {
    const failed = await failureOf(target.call(replaced(args, path, value)));
    if (failed === undefined) return 'accepted';
    if (!namesOne(failed.thrown, names)) return `not named: ${summary(failed.thrown)}`;
    return target.example.isCostly ? undefined : worksAfterwards(target);
  },

  async default({ target, args }, { path }) {
    if (target.example.isCostly) return undefined;
    const failed = await failureOf(callAndUse(target, replaced(args, path, undefined)));
    if (failed === undefined) return undefined;
    const ofOmitted = await failureOf(callAndUse(target, replaced(await target.args(), path, omitted)));
    return ofOmitted === undefined ? `not the default: ${summary(failed.thrown)}` : undefined;
  },

  async misspelled({ target, args, output }, { path }) {
    const key = `${path.at(-1)}${String.fromCodePoint(0x100 + misspellings++)}`;
    const failed = await failureOf(target.call(replaced(replaced(args, path, omitted), path.with(-1, key), 1)));
    return `${output()}${failed && textOf(failed.thrown)}`.includes(key) ? undefined : 'ignored';
  },

  async surplus({ target, args, output }, { path, names }) {
    const failed = await failureOf(target.call(replaced(args, path, { signal: new AbortController().signal })));
    return namesOne([output(), failed?.thrown], names) ? undefined : 'ignored';
  },

  async aborted({ target, args, output }, { path }) {
    const failed = await failureOf(target.call(replaced(args, path, AbortSignal.abort())));
    return namesOne([output(), failed?.thrown], ['signal', 'abort']) ? undefined : 'not reported';
  },

  throws: (attempt, mutation) =>
    judgeCallback(attempt, mutation, () => {
      throw new Error(`${failure} (${failures++})`);
    }),
  rejects: (attempt, mutation) =>
    judgeCallback(attempt, mutation, () => Promise.reject(new Error(`${failure} (${failures++})`))),
  returns: (attempt, mutation) => judgeCallback(attempt, mutation, () => mutation.value),
};

async function judgeCallback({ target, args, output }: Attempt, mutation: Mutation, behave: () => unknown) {
  let isCalled = false;
  const callback = (): unknown => {
    isCalled = true;
    return behave();
  };
  const failed = await failureOf(callAndUse(target, replaced(args, mutation.path, callback)));
  if (!isCalled) return 'the example never calls it';
  await nextTurn();
  const told = `${failed === undefined ? '' : textOf(failed.thrown)}\n${output()}`;
  if (told.includes(failure) || namesOne(told, mutation.names)) return undefined;
  return failed === undefined ? 'swallowed' : `not named: ${summary(failed.thrown)}`;
}

async function worksAfterwards(target: Target): Promise<string | undefined> {
  const failed = await failureOf(callAndUse(target, await target.args()));
  return failed && `a valid call fails afterwards: ${summary(failed.thrown)}`;
}

async function callAndUse(target: Target, args: readonly unknown[]): Promise<void> {
  await target.use((await target.call(args)).result);
}

async function failureOf(promise: Promise<unknown>): Promise<{ readonly thrown: unknown } | undefined> {
  try {
    await promise;
    return undefined;
  } catch (thrown) {
    if (thrown instanceof Hang) throw thrown;
    return { thrown };
  }
}

/** `clusterId` is also named by "cluster id", and `topics` by "topic". */
function namesOne(thrown: unknown, names: readonly string[]): boolean {
  const text = textOf(thrown);
  const words = (name: string): string =>
    name
      .replace(/(?<=..)s$/, '')
      .replaceAll(/[^a-z\d]|(?=[A-Z])/g, (letter) => `[ ._-]?${/\w/.test(letter) ? letter : ''}`);
  return !ofLanguage.test(text) && names.some((name) => new RegExp(`\\b${words(name)}`, 'i').test(text));
}

/** The messages in a value, without stack traces. */
function textOf(value: unknown, depth = 4): string {
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? '' : String(value);
  if (depth === 0 || ArrayBuffer.isView(value)) return '';
  const parts =
    value instanceof Error
      ? [value.message, value.cause ?? '', Reflect.get(value, 'errors') ?? '']
      : Object.values(value);
  return parts.map((part) => textOf(part, depth - 1)).join('\n');
}

function summary(thrown: unknown): string {
  return (thrown instanceof Error ? thrown.message : inspect(thrown)).replaceAll(/\s+/g, ' ').slice(0, 140);
}
