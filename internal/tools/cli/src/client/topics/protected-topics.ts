import { type AdminTransport, describeConfigs } from '@streambus/client/admin';
import { isProtected, protectionKey } from '@streambus/metadata/internal';

/** Selects the topics that are protected from deletion. Skips those whose settings the user may not read. */
export async function selectProtected(transport: AdminTransport, names: readonly string[]): Promise<readonly string[]> {
  const { values } = await describeConfigs(transport, 'topic', names, { keys: [protectionKey] });
  return names.filter((topic) =>
    isProtected(new Map(values.get(topic)?.map(({ name, value }) => [name, value ?? '']))),
  );
}
