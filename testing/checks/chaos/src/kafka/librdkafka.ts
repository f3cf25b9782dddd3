import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Child, inNamespace, runProgram, watchChild } from '@streambus-testing/harness';
import type { LoadTopic } from './topics.ts';

const clientSource = new URL('./librdkafka-client.c', import.meta.url);

/** What a client of librdkafka does; the program says it at length. */
export type LibrdkafkaRole =
  | { readonly does: 'produce' }
  | {
      readonly does: 'subscribe' | 'assign' | 'rewind';
      readonly group: string;
      readonly rack?: string;
      /** A librdkafka that has the group protocol of KIP-848, to use it. */
      readonly newestLibrary?: string;
    };

/** A process that is a client of librdkafka. */
export interface LibrdkafkaClient extends Child {
  readonly role: LibrdkafkaRole;
  /** Lets it finish. @throws Error when it has ended otherwise than it should */
  end(): Promise<void>;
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
  const built = await runProgram('gcc', ['-std=gnu23', '-O2', '-o', program, sourcePath, '-lrdkafka']).catch(
    () => undefined,
  );
  return built?.code === 0 ? program : undefined;
}

/** Starts a built program, and appends its output to its history. */
export function spawnWithHistory(
  { program, namespace, access, historyPath }: Omit<LibrdkafkaPlace, 'topics'>,
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): Child {
  const files = [openSync(historyPath, 'a'), openSync(`${historyPath}.stderr`, 'a')];
  const env = { ...process.env, ...access, ...environment };
  const child = spawn(...inNamespace(namespace, program, args), { env, stdio: ['ignore', ...files] });
  for (const file of files) closeSync(file);
  return watchChild(child);
}

export function startLibrdkafkaClient(name: string, role: LibrdkafkaRole, place: LibrdkafkaPlace): LibrdkafkaClient {
  const args = [
    ...[role.does, place.bootstrap, name, ...(role.does === 'produce' ? [] : [role.group])],
    ...place.topics.flatMap((topic) => [topic.name, String(topic.partitions)]),
  ];
  const { rack, newestLibrary } = role.does === 'produce' ? {} : role;
  const child = spawnWithHistory(place, args, {
    ...(rack !== undefined && { CLIENT_RACK: rack }),
    ...(newestLibrary !== undefined && { LD_PRELOAD: newestLibrary, CLIENT_GROUP_PROTOCOL: 'consumer' }),
  });
  return Object.assign(child, {
    role,
    async end() {
      child.signal('SIGTERM');
      const how = await child.ended;
      if (how !== 0) throw new Error(`${name} has ended with ${how}`);
    },
  });
}
