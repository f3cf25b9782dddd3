// Datadog's tracer replaces the class that this path of kafkajs exports. scripts/bundle.ts makes the bundle load it.
import { createRequire } from 'node:module';

const { Kafka } = createRequire(import.meta.url)('../dist/bundle/index.cjs');

export { Kafka as 'module.exports' };
