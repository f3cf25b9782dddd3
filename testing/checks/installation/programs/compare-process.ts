// Imports and uses every package, and prints each change of the process as a line that begins with "changed:".
import { EventEmitter } from 'node:events';
import { readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { cachedDataVersionTag } from 'node:v8';

/** Node pipes the output of each worker thread into these streams, which adds one listener of each kind. */
function errorListenersOf(stream: EventEmitter): number {
  return stream.listenerCount('error') - stream.listenerCount('unpipe');
}

function describeProcess(): string[] {
  const owners = { globalThis, process, Object, Error, Promise, Symbol, 'Object.prototype': Object.prototype };
  return [
    `V8 flags ${cachedDataVersionTag()}`,
    `settings ${[process.title, process.cwd(), Error.stackTraceLimit, Buffer.poolSize, EventEmitter.defaultMaxListeners]}`,
    ...Object.entries(owners).flatMap(([name, owner]) => Reflect.ownKeys(owner).map((key) => `${name}.${String(key)}`)),
    ...Object.entries(process.env).map(([name, value]) => `variable ${name}=${value}`),
    ...process.eventNames().map((event) => `${process.listenerCount(event)} listeners of ${String(event)}`),
    `${[process.stdout, process.stderr].map(errorListenersOf)} error listeners of stdout and stderr`,
    ...readdirSync(tmpdir()).map((name) => `temporary file ${name}`),
  ];
}

// Node adds globals of its own when it loads its HTTP client.
void Response;
let before = describeProcess();

function compare(after: string): void {
  const now = describeProcess();
  for (const fact of new Set(now).symmetricDifference(new Set(before))) console.log(`changed: ${fact}, by ${after}`);
  before = now;
}

const programs = [await import('./use-libraries.ts'), await import('./use-bundles.ts')];
compare('the imports');
for (const [name, use] of programs.flatMap(({ uses }) => Object.entries(uses))) {
  await use();
  compare(name);
}
console.log('done');
