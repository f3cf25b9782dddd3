import type { DescMessage, Registry } from '@bufbuild/protobuf';
import { refuseSchema } from '../base/schema-error.ts';
import { attempt, library } from './library.ts';
import { formatOptionName, type Options, schemaOf } from './options.ts';

export interface OptionsForm {
  /** Has the definitions of custom options. Without it, those that are in binary form are left out. */
  readonly registry?: Registry;
  /** Gives equal options the same text, and leaves out those that protoc keeps out of generated code. */
  readonly canonical?: boolean;
  /** Whether an inner scope may hide the full name of an extension, which then needs a leading dot. */
  readonly isHidden?: (fullName: string) => boolean;
}

/** A field in the text format: a scalar has a value, and a message has children. */
interface Node {
  readonly name: string;
  readonly value?: string;
  readonly children: Node[];
}

const sourceRetention = 2;

/** Formats each option as `name = value`. */
export function formatOptions(options: Options | undefined, form: OptionsForm): string[] {
  const { registry, canonical = false, isHidden } = form;
  if (options === undefined) return [];
  const written = options.uninterpretedOption.map((option) => `${formatOptionName(option)} = ${option.aggregateValue}`);
  const schema = schemaOf(options);
  const interpreted = { ...options, uninterpretedOption: [] };
  const text = attempt(
    () => library().toText(schema, interpreted, { registry }),
    (problem) => refuseSchema('', `an option is malformed: ${problem}`),
  );
  const format = (nodes: readonly Node[], prefix: string): string[] =>
    nodes.flatMap((node) => {
      const extension = extensionOf(node);
      const name = `${prefix}${extension ? `(${isHidden?.(extension) ? '.' : ''}${extension})` : node.name}`;
      const isFeatureSet = name.startsWith('features') && node.value === undefined;
      return isFeatureSet ? format(node.children, `${name}.`) : `${name} = ${formatValue(node, canonical)}`;
    });
  if (!canonical) return [...format(parseNodes(text), ''), ...written];
  return [...format(keepRetained(parseNodes(text), schema, registry), ''), ...written.sort()];
}

function extensionOf({ name }: Node): string | undefined {
  return /^\[(.*)\]$/.exec(name)?.[1];
}

/** Removes the fields with `retention = RETENTION_SOURCE`, at all levels. */
function keepRetained(nodes: readonly Node[], outer: DescMessage | undefined, registry?: Registry): Node[] {
  return nodes.flatMap((node) => {
    const extension = extensionOf(node);
    const field = extension ? registry?.getExtension(extension) : outer?.fields.find(({ name }) => name === node.name);
    if (field?.proto.options?.retention === sourceRetention) return [];
    const inner = field?.fieldKind === 'map' ? undefined : field?.message;
    return { ...node, children: keepRetained(node.children, inner, registry) };
  });
}

/** The library prints one field or brace on each line. */
function parseNodes(text: string): Node[] {
  const top: Node[] = [];
  const open = [top];
  for (const line of text.split('\n').map((one) => one.trim())) {
    if (line === '}') open.pop();
    if (line === '}' || line === '') continue;
    const [, name = '', rest = ''] = /^(\[[^\]]*\]|\w+):? ?(.*)$/s.exec(line) ?? [];
    const node: Node = rest.startsWith('{') ? { name, children: [] } : { name, value: rest, children: [] };
    open.at(-1)?.push(node);
    if (rest === '{') open.push(node.children);
  }
  return top;
}

function formatValue({ value, children }: Node, canonical: boolean): string {
  if (value !== undefined) return value;
  const parts = [...Map.groupBy(children, ({ name }) => name)].flatMap(([name, nodes]) => {
    const texts = nodes.map((node) => `${name}: ${formatValue(node, canonical)}`);
    // The order of the entries of a map depends on the tool that wrote them.
    const isMap = nodes.every((node) => node.children.map((child) => child.name).join() === 'key,value');
    return canonical && isMap ? texts.sort() : texts;
  });
  return ['{', ...parts, '}'].join(' ');
}
