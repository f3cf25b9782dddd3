import { existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { cached, runOrThrow } from '@streambus-testing/harness';

/** A field, as published. */
export interface PublishedField {
  readonly name: string;
  readonly type: string;
  readonly versions: string;
  readonly nullableVersions?: string;
  readonly taggedVersions?: string;
  readonly tag?: number;
  readonly default?: string | number | boolean;
  readonly fields?: readonly PublishedField[];
}

/** A message, as published. */
export interface PublishedMessage {
  readonly apiKey?: number;
  readonly name: string;
  readonly validVersions: string;
  readonly flexibleVersions: string;
  readonly fields: readonly PublishedField[];
  readonly commonStructs?: readonly { readonly name: string; readonly fields: readonly PublishedField[] }[];
}

/** Fields that Kafka 4 has renamed, with their present names. */
const laterNames: ReadonlyMap<string, string> = new Map([
  ['TxnOffsetCommitRequest.GenerationId', 'GenerationIdOrMemberEpoch'],
]);

/** The definitions of one release of Kafka, by name; undefined where it lacks the message. */
export type Definitions = (name: string) => PublishedMessage | undefined;

/** Maven needs a project, or it writes into the working directory. */
const pom =
  '<project><modelVersion>4.0.0</modelVersion><groupId>conformance</groupId><artifactId>definitions</artifactId><version>1</version></project>';

/**
 * The definitions belong to Apache Kafka, so they are not in this repository. They are in the jar of its Java client.
 *
 * @throws MissingError without Maven
 */
export async function fetchDefinitions(version: string): Promise<Definitions> {
  const directory = await cached('kafka-definitions', [version], async (target) => {
    await writeFile(join(target, 'pom.xml'), pom);
    const artifact = `-Dartifact=org.apache.kafka:kafka-clients:${version}`;
    const files = ['-Dmdep.unpack.includes=common/message/*.json', `-DoutputDirectory=${target}`];
    await runOrThrow('mvn', '--batch-mode', '--quiet', '--file', target, 'dependency:unpack', artifact, ...files);
  });
  return (name) => readDefinition(join(directory, 'common/message'), name);
}

/** Reads one definition: JSON with comments, which may stand at a line's end but in no string. */
function readDefinition(directory: string, name: string): PublishedMessage | undefined {
  const file = join(directory, `${name}.json`);
  if (!existsSync(file)) return undefined;
  const text = readFileSync(file, 'utf8');
  const json = text.replace(/("(?:[^"\\]|\\.)*")|\/\/.*$/gm, (_, string: string | undefined) => string ?? '');
  const message: PublishedMessage = JSON.parse(json);
  const fields = message.fields.map((field) => ({
    ...field,
    name: laterNames.get(`${name}.${field.name}`) ?? field.name,
  }));
  return { ...message, fields };
}
