import type { Trial } from './trial.ts';

/** The arguments of a valid call. `subject` is the object whose method is called. */
export type Arguments = (t: Trial, subject: never) => readonly unknown[] | Promise<readonly unknown[]>;

export interface Example {
  readonly args: Arguments;
  /** The rest of a lazy call, such as the first step of an iterator. Its failure counts as that of the call. */
  readonly complete?: (result: never, t: Trial) => unknown;
  /** Uses the result, so that every callback among the arguments is called. It throws if something does not work. */
  readonly use?: (result: never, t: Trial, subject: never) => unknown;
  /** Default: the result's `Symbol.asyncDispose`, `close` or `stop`. */
  readonly close?: (result: never) => unknown;
  /** The result is costly, so all calls of its methods share one. Their examples must then be repeatable. */
  readonly isShared?: boolean;
  /** A valid call starts a process. So defaults are not tried, and a valid call follows only the last mistake. */
  readonly isCostly?: boolean;
}

/**
 * The cases of one package. A function's name is the expression that reaches it: `openLog`, `openLog().append`,
 * `connect().admin.createTopic`. Outside the main entry point, it begins with the entry: `testing:createMemoryDisk`.
 */
export interface Cases {
  readonly examples: Readonly<Record<string, Arguments | Example>>;
  /**
   * Misuse that is not refused, by the documented behavior. A pattern matches the name of a finding, such as
   * `openLog().retain(options.retentionMs: -1)`, and may contain `*`. A hang is never accepted.
   */
  readonly documented?: Readonly<Record<string, readonly string[]>>;
  /** Functions without an example, by reason, separated by white space. `open()` stands for all methods of the result. */
  readonly exempt?: Readonly<Record<string, string>>;
  /** Names of types, besides the ports of `runtime`, whose values only the product makes. They are misused only as a whole. */
  readonly opaque?: readonly string[];
  /** Names of types with hundreds of members. Only those that the example sets are misused. */
  readonly sampled?: readonly string[];
  /** Whether an asynchronous function that takes no options must report those that it is given. */
  readonly reportsSurplus?: boolean;
}

/** The usual reasons for an exemption. testing/README.md has the rule. */
export const reasons = {
  errorClass: 'the constructor of an error, which only stores its arguments',
  pure: 'a synchronous function of its arguments alone: a mistake stays in its result or its exception',
  brokerPart: 'a part that the broker assembles and calls with values that it has checked',
  notCalled: 'a callback that only the broker supplies, and that the example does not reach',
  testTool: 'a tool for tests, where a mistake fails the test that makes it',
} as const;
