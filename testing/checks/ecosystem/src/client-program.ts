import { type LineProcess, startLineProcess } from '@streambus-testing/harness';

/** How a client's program is run. */
export interface ClientCommand {
  readonly command: string;
  readonly parameters: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
}

/** A program that responds to commands, line by line. */
export class ClientProgram implements AsyncDisposable {
  readonly #process: LineProcess;
  #asked = 0;

  constructor({ command, parameters, environment }: ClientCommand, ...more: readonly string[]) {
    this.#process = startLineProcess(command, [...parameters, ...more], environment);
  }

  /** Whether it has responded to all commands. */
  get isIdle(): boolean {
    return this.#process.lines.filter(isResponse).length === this.#asked;
  }

  /** Gives it a command; resolves with the words of its response. @throws Error with the client's own */
  async ask(...command: readonly (string | number)[]): Promise<readonly string[]> {
    const place = this.#asked++;
    const text = command.join(' ');
    this.#process.write(text);
    await this.#process.until(`the response to ${text}`, (lines) => lines.filter(isResponse).length > place, 120_000);
    const response = this.#process.lines.filter(isResponse)[place] ?? '';
    if (response.startsWith('!')) throw new Error(`${text}: ${response.slice(2)}; stderr: ${this.#process.stderr}`);
    return response.split(' ').slice(1);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#process[Symbol.asyncDispose]();
  }
}

function isResponse(line: string): boolean {
  return /^[=!]( |$)/.test(line);
}
