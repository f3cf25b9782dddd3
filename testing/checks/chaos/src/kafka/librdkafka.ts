import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runProgram } from '@streambus-testing/harness';
import type { LoadTopic } from './topics.ts';

const clientSource = new URL('./librdkafka-client.c', import.meta.url);

/** What a client of librdkafka does; the program says it at length. */
export type LibrdkafkaRole =
  | { readonly does: 'produce' }
  | {
      readonly does: 'subscribe' | 'assign';
      readonly group: string;
      readonly rack?: string;
      /** A librdkafka that has the group protocol of KIP-848, to use it. */
      readonly newestLibrary?: string;
    };

/** A process that is a client of librdkafka. */
export interface LibrdkafkaClient {
  readonly role: LibrdkafkaRole;
  /** Lets it finish. @throws Error when it has ended otherwise than it should */
  end(): Promise<void>;
  /** How it ended: 0 when all went well. */
  readonly ended: Promise<number | NodeJS.Signals>;
  kill(): void;
}

/** Where clients are and whom they ask. */
export interface LibrdkafkaPlace {
  readonly program: string;
  readonly namespace: string | undefined;
  readonly bootstrap: string;
  /** As `ClientAccess`; empty if the brokers ask for no login. */
  readonly access: Readonly<Record<string, string>>;
  readonly topics: readonly LoadTopic[];
  readonly historyPath: string;
}

/** Builds a program into a directory. @returns its path; undefined where there is no compiler, or no librdkafka to build with */
export async function buildWithLibrdkafka(directory: string, source: URL = clientSource): Promise<string | undefined> {
  const program = join(directory, basename(source.pathname, '.c'));
  const sourcePath = fileURLToPath(source);
  const built = await runProgram('gcc', ['-O2', '-o', program, sourcePath, '-lrdkafka']).catch(() => undefined);
  return built?.code === 0 ? program : undefined;
}

export function startLibrdkafkaClient(name: string, role: LibrdkafkaRole, place: LibrdkafkaPlace): LibrdkafkaClient {
  const { program, namespace, bootstrap, access, topics, historyPath } = place;
  const [command = '', ...parameters] = [
    ...(namespace === undefined ? [] : ['ip', 'netns', 'exec', namespace]),
    ...[program, role.does, bootstrap, name, ...(role.does === 'produce' ? [] : [role.group])],
    ...topics.flatMap((topic) => [topic.name, String(topic.partitions)]),
  ];
  const history = openSync(historyPath, 'w');
  const messages = openSync(`${historyPath}.stderr`, 'w');
  const { rack, newestLibrary } = role.does === 'produce' ? {} : role;
  const env = {
    ...process.env,
    ...access,
    ...(rack !== undefined && { CLIENT_RACK: rack }),
    ...(newestLibrary !== undefined && { LD_PRELOAD: newestLibrary, CLIENT_GROUP_PROTOCOL: 'consumer' }),
  };
  const child = spawn(command, parameters, { env, stdio: ['ignore', history, messages] });
  closeSync(history);
  closeSync(messages);
  const ended = new Promise<number | NodeJS.Signals>((resolve) => {
    child.once('exit', (code, signal) => resolve(signal ?? code ?? 0));
    child.once('error', () => resolve(1));
  });
  return {
    role,
    async end() {
      child.kill('SIGTERM');
      const how = await ended;
      if (how !== 0) throw new Error(`${name} has ended with ${how}`);
    },
    ended,
    kill: () => void child.kill('SIGKILL'),
  };
}
