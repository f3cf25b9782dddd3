import { skipMissing } from '@streambus-testing/harness';
import type { TestContext } from 'vitest';
import { type Client, type ClientCommand, clients, MissingError } from '../../src/index.ts';

type RunThrough = (client: Client, command: ClientCommand, onBegun: () => void) => Promise<void>;

/** All clients go through the loss of one broker together, as three brokers and a failover take longer than they do. */
export class ClientRuns {
  readonly brokerLines: string[] = [];
  readonly #runs = new Map<Client, Promise<void>>();

  /** Resolves when each client has begun or ended. */
  async begin(commands: readonly PromiseSettledResult<ClientCommand>[], runThrough: RunThrough): Promise<void> {
    const begun = clients.map((client, index) => {
      const command = commands[index];
      const { promise, resolve } = Promise.withResolvers<void>();
      const run =
        command?.status === 'fulfilled' ? runThrough(client, command.value, resolve) : Promise.reject(command?.reason);
      run.catch(() => {}).finally(resolve);
      this.#runs.set(client, run);
      return promise;
    });
    await Promise.all(begun);
  }

  async expectSuccess(client: Client, context: TestContext): Promise<void> {
    const run = this.#runs.get(client);
    if (run === undefined) throw new Error(`${client.name} never began`);
    await run.catch((thrown: unknown) => {
      if (thrown instanceof MissingError) skipMissing(context, thrown);
      const lines = this.brokerLines.filter((line, at, all) => at >= all.length - 30 || line.includes('now led by'));
      const message = `${String(thrown).slice(0, 500)}\nchanges of leaders, and last lines:\n${lines.join('\n')}`;
      throw new Error(message, { cause: thrown });
    });
  }
}
