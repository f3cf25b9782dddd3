/**
 * Programs that connect a client to a broker, with the settings that its listener requires.
 *
 * @packageDocumentation
 */
import { franzGo } from './go.ts';
import { java } from './java.ts';
import { kafkajs, platformatic, streambus } from './javascript.ts';
import { kcat, python } from './librdkafka.ts';
import type { Snippet } from './target.ts';

export { type Snippet, type SnippetTarget, saslMechanisms } from './target.ts';

/** The clients in the order in which the console shows them. */
export const snippets: readonly Snippet[] = [streambus, kafkajs, platformatic, python, java, kcat, franzGo];
