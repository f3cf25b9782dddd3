import { describeConfig } from '@streambus/client/admin';
import { fallbackTo } from '@streambus/runtime';
import type { OnWarning } from '../../output/warning.ts';
import type { ClientConnection } from '../client-connection.ts';
import { createTransport } from '../transport.ts';

/** The topic setting that names the context of the schema ids in its records. */
export const contextSetting = 'confluent.schema.validation.context.name';

/** Converts its value to a prefix such as `:.staging:`. Undefined for the default context. */
export function toContextPrefix(value: string | null | undefined): string | undefined {
  const name = value?.trim();
  return !name || name === 'default' ? undefined : `:.${name.replace(/^:?\.?|:$/g, '')}:`;
}

/** The context of the schema ids in a topic's records, such as `:.staging:`. Undefined if the topic names none. */
export async function readContext(
  connection: ClientConnection,
  topic: string,
  notice?: OnWarning,
): Promise<string | undefined> {
  const transport = createTransport(connection, `cannot read the settings of ${topic}`);
  const entries = await describeConfig(transport, 'topic', topic, { keys: [contextSetting] }).catch(
    fallbackTo(undefined),
  );
  if (entries === undefined)
    notice?.(
      `the settings of ${topic} cannot be read, so schema ids are those of the default context`,
      'SB_DEFAULT_SCHEMA_CONTEXT',
    );
  return toContextPrefix(entries?.find((entry) => entry.name === contextSetting)?.value);
}

export function contextOfSubject(subject: string): string | undefined {
  return /^:\.[^:]*:/.exec(subject)?.[0];
}
