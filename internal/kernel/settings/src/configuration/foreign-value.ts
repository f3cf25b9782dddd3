import type { ConfigKey } from '../registry/config-key.ts';

/** A result that depends on whether one of some other keys is set, in any source. */
interface Condition {
  readonly unless: readonly ConfigKey[];
  /** Counts then; undefined: nothing does. */
  readonly otherwise?: ForeignValue;
}

/** A value that is derived from a file of Apache Kafka, with what messages need to name it as its author does. */
export class ForeignValue {
  /** The setting of the file, such as `broker.id`. */
  readonly name: string;
  /** Undefined if there is a problem. */
  readonly value: string | undefined;
  /** Why the setting of the file cannot work, and what is allowed. It counts only if no stronger source sets the key. */
  readonly problem: string | undefined;
  readonly condition: Condition | undefined;

  constructor(name: string, given: { readonly value: string } | { readonly problem: string }, condition?: Condition) {
    this.name = name;
    this.value = 'value' in given ? given.value : undefined;
    this.problem = 'problem' in given ? given.problem : undefined;
    this.condition = condition;
  }
}
