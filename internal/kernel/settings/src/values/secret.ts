/** Shown in place of a secret. */
export const hiddenText = '[hidden]';

/** A password or private key. It appears as `[hidden]` wherever a configuration is printed. */
export class Secret {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  /** The text. Do not keep it, and put it into no message. */
  reveal(): string {
    return this.#text;
  }

  toString(): string {
    return hiddenText;
  }

  toJSON(): string {
    return hiddenText;
  }
}
