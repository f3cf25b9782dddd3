import { isJsonObject } from '@streambus/runtime';
import { meaningOf } from './meaning.ts';
import type { StoryRequest } from './story.ts';

/** Fields that depend on the version of Confluent's registry. */
const optional = new Set(['guid', 'ts', 'createTs', 'deleted', 'confluent:version']);

/** Whether a response says what was recorded. `*` stands for anything but null. */
export function isRecorded(request: StoryRequest, expected: unknown, actual: unknown): boolean {
  const isSchema = /\/schema(\?|$)/.test(request.path);
  if (isSchema && typeof actual !== 'object') return isSame(request, expected, actual, 'schema');
  const isRegistration =
    request.method === 'POST' && /^(\/contexts\/[^/]+)?\/subjects\/[^/?]+\/versions(\?|$)/.test(request.path);
  const essence = isRegistration && isJsonObject(actual) && 'id' in actual ? { id: actual['id'] } : actual;
  return isSame(request, isSchema ? expected : strip(expected), isSchema ? essence : strip(essence));
}

/** The parts that every version of Confluent's registry sends. */
function strip(value: unknown, key = ''): unknown {
  if (key === 'schema' || typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => strip(item));
  const entries = Object.entries(value).flatMap(([name, given]) => {
    const item = strip(given, name);
    const isEmpty = ['metadata', 'properties'].includes(name) && isJsonObject(item) && Object.keys(item).length === 0;
    const isDefault = (name === 'schemaType' && item === 'AVRO') || (name === 'disabled' && item === false);
    return optional.has(name) || isEmpty || isDefault ? [] : [[name, item] as const];
  });
  return Object.fromEntries(entries);
}

function isSame(request: StoryRequest, expected: unknown, actual: unknown, key = ''): boolean {
  if (expected === '*') return actual !== null && actual !== undefined;
  if (key === 'schema' && typeof actual === 'string' && expected !== undefined)
    return meaningOf(typeof expected === 'string' ? expected : JSON.stringify(expected)) === meaningOf(actual);
  if (Array.isArray(expected) && Array.isArray(actual)) return hasSameItems(request, expected, actual);
  if (isJsonObject(expected) && isJsonObject(actual)) {
    const names = new Set([...Object.keys(expected), ...Object.keys(actual)]);
    return [...names].every((name) => isSame(request, expected[name], actual[name], name));
  }
  return expected === actual;
}

function hasSameItems(request: StoryRequest, expected: readonly unknown[], actual: readonly unknown[]): boolean {
  if (!request.isUnordered)
    return expected.length === actual.length && expected.every((item, index) => isSame(request, item, actual[index]));
  const rest = [...actual];
  const isComplete = expected.every((item) => {
    const index = rest.findIndex((other) => isSame(request, item, other));
    if (index >= 0) rest.splice(index, 1);
    return index >= 0;
  });
  return isComplete && (request.mayHaveMore || rest.length === 0);
}
