import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { checkoutRelease, type Release } from '@streambus-testing/harness';
import type { Commands } from './contender-program.ts';

/**
 * One version of `@streambus/raft` in a process of its own. In one process, V8 would share the shapes of messages and
 * entries between the versions, and each would disturb the other's optimized code.
 */
export class Contender {
  readonly #child: ChildProcess;
  readonly #exit = new AbortController();

  private constructor(entry: string) {
    this.#child = fork(new URL('contender-program.ts', import.meta.url), [entry]);
    this.#child.once('exit', (code) => this.#exit.abort(new Error(`the process for ${entry} exited with ${code}`)));
  }

  static current(): Contender {
    return new Contender('@streambus/raft');
  }

  static async released(commit: Release): Promise<Contender> {
    return new Contender(pathToFileURL(join(await checkoutRelease(commit), 'packages/raft/src/index.ts')).href);
  }

  async call<Name extends keyof Commands>(
    name: Name,
    ...args: Parameters<Commands[Name]>
  ): Promise<ReturnType<Commands[Name]>> {
    this.#child.send({ name, args });
    const [{ result }] = await once(this.#child, 'message', { signal: this.#exit.signal });
    return result;
  }

  stop(): void {
    this.#child.disconnect();
  }
}
