/** Null stands for a key that does not exist. */
export type Value = string | null;

/** Records on the host which values each key may have after a power loss. A key has one write in flight at most. */
export class Ledger {
  /** The last acknowledged value comes first, and later writes of unknown outcome follow. */
  readonly #allowed = new Map<string, Value[]>();
  #acknowledgements = 0;
  #onAcknowledged = (): void => {};

  get acknowledgements(): number {
    return this.#acknowledgements;
  }

  attempt(key: string, value: Value): void {
    this.#allowed.set(key, [...(this.#allowed.get(key) ?? [null]), value]);
  }

  acknowledge(key: string, value: Value): void {
    this.#allowed.set(key, [value]);
    this.#acknowledgements++;
    this.#onAcknowledged();
  }

  /** Resolves after this many further acknowledgements. Only the latest call does. */
  acknowledged(count: number): Promise<void> {
    const total = this.#acknowledgements + count;
    return new Promise((resolve) => {
      this.#onAcknowledged = () => {
        if (this.#acknowledgements === total) resolve();
      };
    });
  }

  /** Describes each key that has a wrong value. What was found here must also survive the next power loss. */
  check(found: ReadonlyMap<string, Value>): string[] {
    const problems: string[] = [];
    for (const key of new Set([...this.#allowed.keys(), ...found.keys()])) {
      const allowed = this.#allowed.get(key) ?? [null];
      const value = found.get(key) ?? null;
      if (!allowed.includes(value)) problems.push(`${key} is ${show(value)}, not ${allowed.map(show).join(' or ')}`);
      this.#allowed.set(key, [value]);
    }
    return problems;
  }
}

function show(value: Value): string {
  return value === null ? 'missing' : `"${value.slice(0, 20)}" (${value.length} characters)`;
}
