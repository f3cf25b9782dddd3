import type {
  DescriptorProto,
  EnumDescriptorProto,
  FieldDescriptorProto,
  FileDescriptorProto,
} from '@bufbuild/protobuf/wkt';
import { deeper } from '../base/limits.ts';
import { pushAll } from '../base/push-all.ts';
import {
  defaultJsonName,
  Edition,
  entryName,
  isScalar,
  Label,
  maxFieldNumber,
  maxInt32,
  qualify,
  type Report,
  Type,
  Visibility,
} from './descriptors.ts';
import { library } from './library.ts';
import {
  parseEnum,
  parseOptionList,
  parseOptionStatement,
  parseRanges,
  parseReserved,
  parseService,
} from './parse-statements.ts';
import { type SkipListener, Tokens } from './tokens.ts';

/** The limit of protoc. */
const maxMessageDepth = 31;

/** A file or a message, as the place where definitions are added. */
interface Scope {
  readonly name: string;
  readonly depth: number;
  readonly messages: DescriptorProto[];
  readonly enums: EnumDescriptorProto[];
  readonly extensions: FieldDescriptorProto[];
  /** The map fields, with the messages that were generated for them. */
  readonly maps: Map<FieldDescriptorProto, DescriptorProto>;
}

/**
 * Parses the text of a .proto file. Type names stay as they are written, and options stay uninterpreted.
 *
 * @throws SchemaError
 */
export function parseProto(text: string, report: Report, onSkip?: SkipListener): FileDescriptorProto {
  return new Parser(new Tokens(text, report, onSkip)).parseFile();
}

class Parser {
  readonly #library = library();
  readonly #file = this.#library.create(this.#library.FileDescriptorProtoSchema);
  readonly #tokens: Tokens;
  #edition: number = Edition.proto2;

  constructor(tokens: Tokens) {
    this.#tokens = tokens;
  }

  parseFile(): FileDescriptorProto {
    const [tokens, file] = [this.#tokens, this.#file];
    const { messageType: messages, enumType: enums, extension: extensions } = file;
    for (let isFirst = true; tokens.next !== ''; isFirst = false) {
      if (tokens.next === 'syntax' || tokens.next === 'edition') this.#parseSyntax(isFirst);
      else if (!this.#parseDefinition({ name: file.package, depth: 0, messages, enums, extensions, maps: new Map() }))
        this.#parseFileStatement();
    }
    return file;
  }

  #parseSyntax(isFirst: boolean): void {
    const tokens = this.#tokens;
    const word = tokens.take();
    if (!isFirst) tokens.report(`${word} must be the first statement`);
    tokens.expect('=');
    const name = tokens.string();
    const isProto = name === 'proto2' || name === 'proto3';
    const isEdition = name === '2023' || name === '2024';
    if (word === 'syntax' && !isProto) tokens.refuse(`the syntax ${name} is unknown; it must be proto2 or proto3`);
    if (word === 'edition' && !isEdition) tokens.report(`the edition ${name} is unknown; it must be 2023 or 2024`);
    tokens.expect(';');
    const edition = isProto || isEdition ? Edition[name] : Edition[2023];
    this.#edition = edition;
    if (name !== 'proto2') this.#file.syntax = isProto ? name : 'editions';
    if (!isProto) this.#file.edition = edition;
  }

  #parseFileStatement(): void {
    const [tokens, file] = [this.#tokens, this.#file];
    if (tokens.next === 'option') parseOptionStatement(tokens, file, this.#library.FileOptionsSchema);
    else if (tokens.next === 'service') tokens.skipIfMalformed('}', () => file.service.push(parseService(tokens)));
    else if (tokens.takeIf('import')) this.#parseImport();
    else if (tokens.takeIf('package')) {
      if (file.package !== '') tokens.report('a file has only one package');
      if (tokens.next === '.') tokens.report('the name of a package does not begin with a dot');
      file.package = tokens.fullName('the name of a package').replace(/^\./, '');
      if (file.package.length > 511 || file.package.split('.').length > 101)
        tokens.report('the name of a package has at most 511 characters and 101 parts');
      tokens.expect(';');
    } else {
      tokens.refuse(
        `${tokens.next} does not begin a definition; expected one of message, enum, import, package, option, service, extend`,
      );
    }
  }

  #parseImport(): void {
    const [tokens, file] = [this.#tokens, this.#file];
    const is2024 = this.#edition >= Edition[2024];
    if (tokens.takeIf('option')) {
      if (!is2024) tokens.report('import option needs edition 2024');
      file.optionDependency.push(tokens.string());
    } else {
      if (file.optionDependency.length > 0) tokens.report('import option must follow all other imports');
      if (tokens.takeIf('public')) file.publicDependency.push(file.dependency.length);
      else if (tokens.takeIf('weak')) {
        if (is2024) tokens.report('edition 2024 has no weak imports; use import option');
        file.weakDependency.push(file.dependency.length);
      }
      file.dependency.push(tokens.string());
    }
    tokens.expect(';');
  }

  /** Parses what both files and messages contain. @returns false if something else follows */
  #parseDefinition(scope: Scope): boolean {
    const tokens = this.#tokens;
    if (tokens.takeIf(';')) return true;
    const visibility = this.#parseVisibility();
    let type: DescriptorProto | EnumDescriptorProto;
    if (tokens.takeIf('message')) type = this.#parseBody(tokens.name('the name of a message'), scope);
    else if (tokens.next === 'enum') {
      type = parseEnum(tokens, this.#edition);
      scope.enums.push(type);
    } else if (tokens.next === 'extend') {
      tokens.skipIfMalformed('}', () => this.#parseExtend(scope));
      return true;
    } else return false;
    if (visibility !== undefined) type.visibility = Visibility[visibility];
    return true;
  }

  #parseVisibility(): keyof typeof Visibility | undefined {
    const tokens = this.#tokens;
    const word = tokens.next;
    // Before edition 2024, `local message = 1;` is a field.
    if ((word !== 'export' && word !== 'local') || !/^(?:message|enum)$/.test(tokens.peek(1)) || tokens.peek(2) === '=')
      return undefined;
    if (this.#edition < Edition[2024]) tokens.report(`${word} needs edition 2024`);
    tokens.take();
    return word;
  }

  #parseExtend(scope: Scope): void {
    const tokens = this.#tokens;
    tokens.expect('extend');
    const extendee = tokens.fullName('the name of a message');
    const fields: FieldDescriptorProto[] = [];
    tokens.expect('{');
    do fields.push(Object.assign(this.#parseField(scope, 'extend'), { extendee }));
    while (!tokens.takeIf('}'));
    pushAll(scope.extensions, fields);
  }

  #parseBody(name: string, outer: Scope): DescriptorProto {
    const tokens = this.#tokens;
    const message = this.#library.create(this.#library.DescriptorProtoSchema, { name });
    const scope: Scope = {
      name: qualify(outer.name, name),
      depth: deeper(outer.depth),
      messages: message.nestedType,
      enums: message.enumType,
      extensions: message.extension,
      maps: new Map(),
    };
    tokens.expect('{');
    while (!tokens.takeIf('}')) if (!this.#parseDefinition(scope)) this.#parseMember(message, scope);
    if (scope.depth > maxMessageDepth) tokens.report(`more than ${maxMessageDepth} levels of nested messages`);
    this.#checkFields(message, scope.name);
    this.#nameEntries(message, scope);
    this.#addSyntheticOneofs(message);
    widenMessageSet(message);
    outer.messages.push(message);
    return message;
  }

  #parseMember(message: DescriptorProto, scope: Scope): void {
    const [tokens, types] = [this.#tokens, this.#library];
    // The ranges of a message exclude their end.
    const ranges = () => parseRanges(tokens, maxFieldNumber, maxInt32 - 1).map((one) => ({ ...one, end: one.end + 1 }));
    if (tokens.next === 'option') parseOptionStatement(tokens, message, types.MessageOptionsSchema);
    else if (tokens.next === 'reserved') {
      parseReserved(tokens, this.#edition, message.reservedName, () => {
        for (const range of ranges())
          message.reservedRange.push(types.create(types.DescriptorProto_ReservedRangeSchema, range));
      });
    } else if (tokens.takeIf('extensions')) {
      tokens.skipIfMalformed(';', () => {
        const list = ranges().map((range) => types.create(types.DescriptorProto_ExtensionRangeSchema, range));
        const shared = types.create(types.DescriptorProto_ExtensionRangeSchema);
        parseOptionList(tokens, shared, types.ExtensionRangeOptionsSchema);
        tokens.expect(';');
        for (const range of list) range.options = shared.options;
        pushAll(message.extensionRange, list);
      });
    } else if (tokens.takeIf('oneof')) this.#parseOneof(message, scope);
    else message.field.push(this.#parseField(scope, 'message'));
  }

  #parseOneof(message: DescriptorProto, scope: Scope): void {
    const [tokens, types] = [this.#tokens, this.#library];
    const oneof = types.create(types.OneofDescriptorProtoSchema, { name: tokens.name('the name of a oneof') });
    const oneofIndex = message.oneofDecl.push(oneof) - 1;
    const before = message.field.length;
    tokens.expect('{');
    while (!tokens.takeIf('}')) {
      if (tokens.next === 'option') parseOptionStatement(tokens, oneof, types.OneofOptionsSchema);
      else if (tokens.takeIf(';')) tokens.report('a oneof has no empty statements');
      else message.field.push(Object.assign(this.#parseField(scope, 'oneof'), { oneofIndex }));
    }
    if (message.field.length === before) tokens.report(`the oneof ${oneof.name} has no fields`);
  }

  #parseField(scope: Scope, within: 'message' | 'oneof' | 'extend'): FieldDescriptorProto {
    const tokens = this.#tokens;
    const label = this.#parseLabel(within);
    const isMap = tokens.next === 'map' && tokens.peek(1) === '<';
    if (isMap && within === 'extend') tokens.refuse('an extension cannot be a map');
    if (isMap && (label !== undefined || within === 'oneof')) tokens.report(`a map cannot be ${label ?? 'in a oneof'}`);
    const entryFields = isMap ? this.#parseMapType() : undefined;
    const isGroup = !isMap && tokens.takeIf('group');
    const written = isMap || isGroup ? '' : tokens.fullName('a type');
    const name = tokens.name('the name of a field');
    tokens.expect('=');
    const number = this.#parseNumber(name, within === 'extend' ? maxInt32 : maxFieldNumber);
    const field = this.#createField(isGroup ? name.toLowerCase() : name, number, isGroup ? name : written);
    field.label = isMap ? Label.repeated : Label[label ?? 'optional'];
    if (label === 'optional' && !isMap && this.#edition === Edition.proto3) field.proto3Optional = true;
    parseOptionList(tokens, field, this.#library.FieldOptionsSchema);
    if (isGroup) this.#parseGroup(field, name, scope);
    else tokens.expect(';');
    if (entryFields !== undefined) {
      const { create, DescriptorProtoSchema } = this.#library;
      const entry = create(DescriptorProtoSchema, { field: entryFields, options: { mapEntry: true } });
      scope.messages.push(entry);
      scope.maps.set(field, entry);
    }
    return field;
  }

  #createField(name: string, number: number, type: string): FieldDescriptorProto {
    const field = this.#library.create(this.#library.FieldDescriptorProtoSchema);
    Object.assign(field, { name, number, label: Label.optional, jsonName: defaultJsonName(name) });
    if (isScalar(type)) field.type = Type[type];
    else field.typeName = type;
    return field;
  }

  #parseNumber(name: string, max: number): number {
    const number = this.#tokens.integer('the number of a field');
    if (number < 1 || number > max || (number >= 19_000 && number < 20_000))
      this.#tokens.refuse(`${name} has the number ${number}; it must be from 1 to ${max}, excluding 19000 to 19999`);
    return number;
  }

  /** A group field also defines its message type. */
  #parseGroup(field: FieldDescriptorProto, name: string, scope: Scope): void {
    if (this.#edition !== Edition.proto2) this.#tokens.report('only proto2 has groups');
    if (!/^[A-Z]/.test(name)) this.#tokens.report(`the name of the group ${name} must begin with a capital letter`);
    field.type = Type.group;
    field.typeName = name;
    this.#parseBody(name, scope);
  }

  #parseLabel(within: string): keyof typeof Label | undefined {
    const tokens = this.#tokens;
    const label = tokens.next;
    if (label !== 'optional' && label !== 'required' && label !== 'repeated') {
      if (this.#edition === Edition.proto2 && within !== 'oneof' && (label !== 'map' || tokens.peek(1) !== '<'))
        tokens.refuse('a field of proto2 begins with optional, required or repeated');
      return undefined;
    }
    if (within === 'oneof') tokens.refuse(`a field of a oneof cannot be ${label}`);
    if (label === 'required' && this.#edition === Edition.proto3) tokens.refuse('proto3 has no required fields');
    if (label !== 'repeated' && this.#edition > Edition.proto3)
      tokens.report(`editions do not have the label ${label}; use features.field_presence`);
    tokens.take();
    return label;
  }

  #parseMapType(): FieldDescriptorProto[] {
    const tokens = this.#tokens;
    tokens.expect('map');
    tokens.expect('<');
    const keyType = tokens.name('the type of keys');
    if (!isScalar(keyType) || /^(?:double|float|bytes)$/.test(keyType))
      tokens.refuse(`${keyType} is not a valid map key type; it must be an integer type, bool or string`);
    tokens.expect(',');
    const valueType = tokens.fullName('the type of values');
    tokens.expect('>');
    return [this.#createField('key', 1, keyType), this.#createField('value', 2, valueType)];
  }

  #checkFields({ field: fields }: DescriptorProto, fullName: string): void {
    for (const what of ['name', 'number'] as const) {
      const seen = new Set<string | number>();
      for (const { [what]: value } of fields) {
        if (seen.has(value)) this.#tokens.refuse(`${fullName} has two fields with the ${what} ${value}`);
        seen.add(value);
      }
    }
  }

  #nameEntries({ nestedType, enumType }: DescriptorProto, { maps }: Scope): void {
    const taken = new Set([...nestedType, ...enumType].map(({ name }) => name));
    for (const [field, entry] of maps) {
      entry.name = entryName(field.name);
      if (taken.has(entry.name)) {
        this.#tokens.report(`the map ${field.name} needs the name ${entry.name}, which another type has`);
        entry.name += `_${field.number}`;
      }
      taken.add(entry.name);
      field.typeName = entry.name;
    }
  }

  /** Each `optional` field of proto3 has a oneof of its own, after all real ones. */
  #addSyntheticOneofs({ field: fields, oneofDecl }: DescriptorProto): void {
    const taken = new Set([...fields, ...oneofDecl].map(({ name }) => name));
    for (const field of fields.filter(({ proto3Optional }) => proto3Optional)) {
      let name = field.name.startsWith('_') ? field.name : `_${field.name}`;
      while (taken.has(name)) name = `X${name}`;
      taken.add(name);
      field.oneofIndex = oneofDecl.push(this.#library.create(this.#library.OneofDescriptorProtoSchema, { name })) - 1;
    }
  }
}

/** In a message set, `max` is the largest int32. */
function widenMessageSet({ options, extensionRange, reservedRange }: DescriptorProto): void {
  const isMessageSet = options?.uninterpretedOption.some(
    ({ name, aggregateValue }) => name[0]?.namePart === 'message_set_wire_format' && aggregateValue === 'true',
  );
  if (!isMessageSet) return;
  for (const range of [...extensionRange, ...reservedRange]) if (range.end === maxFieldNumber + 1) range.end = maxInt32;
}
