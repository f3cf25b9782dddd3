import { isJsonObject } from '@streambus/runtime';
import type { SchemaType } from '@streambus/schemas';
import { refuse } from '../base/registry-error.ts';
import { versionProperty } from '../state/extras.ts';
import {
  type Metadata,
  type Rule,
  type RuleSet,
  ruleKinds,
  type SchemaContent,
  type VersionReference,
} from '../state/model.ts';
import { Body, readText } from './body.ts';

const types: readonly SchemaType[] = ['AVRO', 'JSON', 'PROTOBUF'];

const maxCharacters = 1_048_576;

/** Reads a schema as clients send it. @throws RegistryError */
export function readContent(body: Body): SchemaContent {
  const schemaType = body.text('schemaType') ?? 'AVRO';
  const references = body.list('references', readReference) ?? [];
  const metadata = readMetadata(body.object('metadata'));
  const ruleSet = readRuleSet(body.object('ruleSet'));
  const text = body.text('schema') ?? '';
  const type = types.find((one) => one === schemaType);
  if (type === undefined)
    refuse('INVALID_SCHEMA', `the schemaType "${schemaType}" is unknown; it must be one of ${types.join(', ')}`);
  if (text.trim() === '') refuse('INVALID_SCHEMA', 'the schema is empty');
  if (text.length > maxCharacters)
    refuse('TOO_LARGE', `the schema has ${text.length} characters; the maximum is ${maxCharacters}`);
  return {
    type,
    text,
    references,
    ...(metadata === undefined ? {} : { metadata }),
    ...(ruleSet === undefined ? {} : { ruleSet }),
  };
}

function readReference(value: unknown): VersionReference {
  const body = new Body(value, 'a reference');
  const [name, subject, version] = [body.text('name'), body.text('subject'), body.integer('version')];
  if (name === undefined || subject === undefined || version === undefined)
    return refuse('INVALID_SCHEMA', 'a reference needs a name, a subject and a version');
  return { name, subject, version };
}

/** @returns undefined if the body contains no metadata */
export function readMetadata(body: Body | undefined): Metadata | undefined {
  if (body === undefined) return undefined;
  const tags = readMap(body, 'tags', (value, key) => readTexts(value, `the tags of ${key}`));
  const all = readMap(body, 'properties', (value, key) => readText(value, `the property ${key}`));
  // Registries add this property to their responses, and clients send it back.
  const { [versionProperty]: _version, ...properties } = all;
  const sensitive = body.list('sensitive', (item) => readText(item, 'sensitive')) ?? [];
  const metadata = {
    ...(Object.keys(tags).length === 0 ? {} : { tags }),
    ...(Object.keys(properties).length === 0 ? {} : { properties }),
    ...(sensitive.length === 0 ? {} : { sensitive: [...new Set(sensitive)] }),
  };
  return Object.keys(metadata).length === 0 ? undefined : metadata;
}

/** The property that {@link readMetadata} leaves out. */
export function readVersionProperty(body: Body): string | undefined {
  const value = body.object('metadata')?.object('properties')?.value(versionProperty);
  return value === undefined ? undefined : readText(value, `the property ${versionProperty}`);
}

function readTexts(value: unknown, name: string): readonly string[] {
  return Array.isArray(value)
    ? value.map((item) => readText(item, name))
    : refuse('BAD_REQUEST', `${name} must be an array`);
}

function readMap<T>(body: Body, name: string, read: (value: unknown, key: string) => T): Readonly<Record<string, T>> {
  const map = body.object(name);
  return Object.fromEntries((map?.names ?? []).map((key) => [key, read(map?.value(key), key)]));
}

/** @returns undefined if the body contains no rule */
export function readRuleSet(body: Body | undefined): RuleSet | undefined {
  if (body === undefined) return undefined;
  const kinds = ruleKinds.flatMap((kind) => {
    const rules = body.list(kind, readRule) ?? [];
    return rules.length === 0 ? [] : [[kind, rules] as const];
  });
  const enableAt = body.text('enableAt');
  if (kinds.length === 0) return undefined;
  return { ...Object.fromEntries(kinds), ...(enableAt !== undefined && { enableAt }) };
}

function readRule(value: unknown): Rule {
  if (!isJsonObject(value)) refuse('BAD_REQUEST', 'a rule must be a JSON object');
  const rule = Object.fromEntries(Object.entries(value).filter(([, item]) => item !== null));
  const { name } = rule;
  return typeof name === 'string' && name !== ''
    ? { ...rule, name }
    : refuse('INVALID_SCHEMA', 'a rule of the ruleSet has no name');
}
