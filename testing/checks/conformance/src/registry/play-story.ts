import type { Registry } from '@streambus/registry';
import { isRecorded } from './compare-response.ts';
import type { Story, StoryRequest } from './story.ts';

/** Plays a story against an empty registry. @returns the requests whose responses differ from the recording */
export async function playStory(story: Story, registry: Registry): Promise<readonly object[]> {
  const names = new Map<string, unknown>(story.texts);
  const differences: object[] = [];
  for (const request of story.requests) {
    const { status, body } = await registry.handle(toHttp(request, names), { allows: () => true });
    const actual = parse(body);
    for (const [name, field] of request.lets) names.set(name, (actual as Record<string, unknown>)[field]);
    const expected = fill(request.response.body, names);
    if (status !== request.response.status || !isRecorded(request, expected, actual))
      differences.push({ line: request.line, expected: request.response, actual: { status, body: actual } });
  }
  return differences;
}

function toHttp(
  { method, path, body, isRaw, contentType, accept }: StoryRequest,
  names: ReadonlyMap<string, unknown>,
): Parameters<Registry['handle']>[0] {
  const full = path.replace(/\$([\w-]+)/g, (text, name: string) =>
    names.has(name) ? encodeURIComponent(String(names.get(name))) : text,
  );
  const [place = '', query = ''] = full.split(/\?(.*)/s);
  const text = isRaw || body === '' ? body : JSON.stringify(fill(JSON.parse(body), names));
  return { method, path: place, query, headers: { 'content-type': contentType, accept }, body: text };
}

function parse(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return body;
  }
}

/** Remembered values in the place of `$NAME`, and schemas that are written as JSON turned into text. */
function fill(value: unknown, names: ReadonlyMap<string, unknown>, key = ''): unknown {
  if (typeof value === 'string')
    return value.startsWith('$') && names.has(value.slice(1)) ? names.get(value.slice(1)) : value;
  if (typeof value !== 'object' || value === null) return value;
  if (key === 'schema') return JSON.stringify(value);
  if (Array.isArray(value)) return value.map((item) => fill(item, names));
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, fill(item, names, name)]));
}
