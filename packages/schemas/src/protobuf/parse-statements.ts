import type { DescMessage, MessageShape } from '@bufbuild/protobuf';
import type { EnumDescriptorProto, ServiceDescriptorProto, UninterpretedOption } from '@bufbuild/protobuf/wkt';
import { pushAll } from '../base/push-all.ts';
import { Edition, maxInt32 } from './descriptors.ts';
import { library } from './library.ts';
import type { Tokens } from './tokens.ts';

type Options = { uninterpretedOption: UninterpretedOption[] };
type Target = { readonly name?: string; options?: Options | undefined };

/** Adds options to a descriptor, which has no options message until then. */
function addOptions(target: Target, schema: DescMessage, list: UninterpretedOption[]): void {
  target.options ??= library().create(schema) as MessageShape<DescMessage> & Options;
  pushAll(target.options.uninterpretedOption, list);
}

/** Reads `name = value`. Whatever its type, the value is kept as text, in `aggregateValue`. */
function parseOption(tokens: Tokens): UninterpretedOption {
  const name: { namePart: string; isExtension: boolean }[] = [];
  do {
    const isExtension = tokens.takeIf('(');
    const what = 'the name of an option';
    name.push({ namePart: isExtension ? tokens.fullName(what) : tokens.name(what), isExtension });
    if (isExtension) tokens.expect(')');
  } while (tokens.takeIf('.'));
  tokens.expect('=');
  const { create, UninterpretedOptionSchema } = library();
  return create(UninterpretedOptionSchema, { name, aggregateValue: tokens.value() });
}

/** Reads `option name = value;`. @param schema - the type of the descriptor's options */
export function parseOptionStatement(tokens: Tokens, target: Target, schema: DescMessage): void {
  const parse = (): void => {
    tokens.expect('option');
    const option = parseOption(tokens);
    tokens.expect(';');
    addOptions(target, schema, [option]);
  };
  tokens.skipIfMalformed(';', parse, target.name);
}

/** Reads `[name = value, …]`, if that follows. */
export function parseOptionList(tokens: Tokens, target: Target, schema: DescMessage): void {
  if (tokens.next !== '[') return;
  const parse = (): void => {
    const list: UninterpretedOption[] = [];
    tokens.expect('[');
    do {
      // A malformed option must not remove the others, which may have the tags that masking rules select.
      tokens.skipItemIfMalformed(() => {
        const option = parseOption(tokens);
        if (tokens.next !== ',' && tokens.next !== ']') tokens.expect(']');
        list.push(option);
      }, target.name);
    } while (tokens.takeIf(','));
    tokens.expect(']');
    if (list.length > 0) addOptions(target, schema, list);
  };
  tokens.skipIfMalformed(']', parse, target.name);
}

/** Reads `1, 5 to 9, 100 to max`. The ends are inclusive. */
export function parseRanges(tokens: Tokens, max: number, limit: number): { start: number; end: number }[] {
  const ranges: { start: number; end: number }[] = [];
  do {
    const start = tokens.integer('a number');
    let end = start;
    if (tokens.takeIf('to')) end = tokens.takeIf('max') ? max : tokens.integer('a number');
    if (start > end) tokens.refuse(`the range ${start} to ${end} ends before it starts`);
    if (start < -maxInt32 - 1 || end > limit) tokens.refuse(`the range ${start} to ${end} does not fit into int32`);
    ranges.push({ start, end });
  } while (tokens.takeIf(','));
  return ranges;
}

/** Reads a `reserved` statement. Adds names to `names`, and calls `parseNumbers` if it has numbers. */
export function parseReserved(tokens: Tokens, edition: number, names: string[], parseNumbers: () => void): void {
  tokens.skipIfMalformed(';', () => {
    tokens.expect('reserved');
    if (/^[-\d]/.test(tokens.next)) parseNumbers();
    else {
      do names.push(edition > Edition.proto3 ? tokens.name('a name without quotes') : tokens.string());
      while (tokens.takeIf(','));
    }
    tokens.expect(';');
  });
}

export function parseEnum(tokens: Tokens, edition: number): EnumDescriptorProto {
  const types = library();
  const { create } = types;
  tokens.expect('enum');
  const result = create(types.EnumDescriptorProtoSchema, { name: tokens.name('the name of an enum') });
  tokens.expect('{');
  while (!tokens.takeIf('}')) {
    if (tokens.takeIf(';')) continue;
    if (tokens.next === 'option') parseOptionStatement(tokens, result, types.EnumOptionsSchema);
    else if (tokens.next === 'reserved') {
      parseReserved(tokens, edition, result.reservedName, () => {
        for (const range of parseRanges(tokens, maxInt32, maxInt32))
          result.reservedRange.push(create(types.EnumDescriptorProto_EnumReservedRangeSchema, range));
      });
    } else {
      const name = tokens.name('the name of a value');
      tokens.expect('=');
      const number = tokens.integer('the number of a value');
      if (number !== (number | 0)) tokens.report(`${name} has the number ${number}, which does not fit into int32`);
      const value = create(types.EnumValueDescriptorProtoSchema, { name, number: number | 0 });
      parseOptionList(tokens, value, types.EnumValueOptionsSchema);
      tokens.expect(';');
      result.value.push(value);
    }
  }
  if (result.value.length === 0) tokens.refuse(`the enum ${result.name} has no values`);
  return result;
}

export function parseService(tokens: Tokens): ServiceDescriptorProto {
  const types = library();
  const { create } = types;
  tokens.expect('service');
  const service = create(types.ServiceDescriptorProtoSchema, { name: tokens.name('the name of a service') });
  tokens.expect('{');
  while (!tokens.takeIf('}')) {
    if (tokens.takeIf(';')) continue;
    if (tokens.next === 'option') {
      parseOptionStatement(tokens, service, types.ServiceOptionsSchema);
      continue;
    }
    tokens.expect('rpc');
    const method = create(types.MethodDescriptorProtoSchema, { name: tokens.name('the name of a method') });
    tokens.expect('(');
    if (tokens.takeIf('stream')) method.clientStreaming = true;
    method.inputType = tokens.fullName('a type');
    for (const token of [')', 'returns', '(']) tokens.expect(token);
    if (tokens.takeIf('stream')) method.serverStreaming = true;
    method.outputType = tokens.fullName('a type');
    tokens.expect(')');
    if (!tokens.takeIf('{')) tokens.expect(';');
    else {
      while (!tokens.takeIf('}'))
        if (!tokens.takeIf(';')) parseOptionStatement(tokens, method, types.MethodOptionsSchema);
    }
    service.method.push(method);
  }
  return service;
}
