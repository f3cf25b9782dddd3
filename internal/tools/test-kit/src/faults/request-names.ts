import type { Api, Fields } from '@streambus/kafka';
import { isObject } from '@streambus/runtime';

/** The kinds of resource that a request can name. */
export type NamedThing = 'topic' | 'group';

/** The topics, by name or id, and the groups in a request. */
export type RequestNames = Readonly<Record<NamedThing, ReadonlySet<string>>>;

const groupLists = new Set(['groups', 'groupIds', 'groupsNames', 'coordinatorKeys']);
const topicFields = new Set(['topic', 'topicName', 'topicId', 'topicNames', 'resourceName']);
const topicLists = new Set(['topics', 'topicData']);

/** Returns what a field names. @param list - the name of the list whose items have the field */
function thingOf(name: string, fields: Fields, list: string): NamedThing | undefined {
  if (name === 'groupId' || groupLists.has(name)) return 'group';
  if (name === 'key' && 'keyType' in fields) return 'group';
  if (topicFields.has(name) || topicLists.has(name)) return 'topic';
  return name === 'name' && topicLists.has(list) ? 'topic' : undefined;
}

/** Whether the requests of an API name topics or groups. */
export function canName(api: Api, thing: NamedThing): boolean {
  return hasNames(api.request, thing, '');
}

function hasNames(fields: Fields, thing: NamedThing, list: string): boolean {
  return Object.entries(fields).some(([name, field]) => {
    if (field.type === 'struct') return hasNames(field.fields, thing, name);
    if (field.type === 'array' && typeof field.items === 'object') return hasNames(field.items, thing, name);
    return thingOf(name, fields, list) === thing;
  });
}

/** Collects the topics and groups that a request names. */
export function namesIn(api: Api, request: object): RequestNames {
  const names = { topic: new Set<string>(), group: new Set<string>() };
  collect(api.request, request, '', names);
  return names;
}

function collect(fields: Fields, values: object, list: string, names: Record<NamedThing, Set<string>>): void {
  for (const [name, field] of Object.entries(fields)) {
    const value: unknown = Reflect.get(values, name);
    if (field.type === 'struct') {
      if (isObject(value)) collect(field.fields, value, name, names);
    } else if (field.type === 'array' && typeof field.items === 'object') {
      for (const item of asList(value)) if (isObject(item)) collect(field.items, item, name, names);
    } else {
      const thing = thingOf(name, fields, list);
      if (thing === undefined) continue;
      for (const one of field.type === 'array' ? asList(value) : [value]) {
        if (typeof one === 'string') names[thing].add(one);
      }
    }
  }
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
