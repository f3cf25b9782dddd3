import { posix } from 'node:path';
import { unescape as unescapePath } from 'node:querystring';
import { isJsonObject } from '@streambus/runtime';
import { parseJson } from '../../../base/parse-json.ts';
import { avroNamesIn, documentsIn, importRules } from '../imports.ts';
import type { DirectoryFile } from './read-files.ts';

/** A schema that a file uses. */
export interface WantedImport {
  /** The name of the reference, as the file writes it. */
  readonly name: string;
  /** The name under which parsers keep it. One schema, with all its imports, can have only one file for each. */
  readonly key: string;
  /** The files that provide it. */
  readonly files: readonly DirectoryFile[];
}

/** Finds the files of a directory that a file imports, by path, Avro name or `$id`. */
export class ImportIndex {
  readonly #byName: ReadonlyMap<string, DirectoryFile>;
  readonly #byId: ReadonlyMap<string | undefined, readonly DirectoryFile[]>;
  readonly #byAvroName = new Map<string, DirectoryFile[]>();
  readonly #avroNames = new Map<DirectoryFile, ReturnType<typeof avroNamesIn>>();

  constructor(files: readonly DirectoryFile[]) {
    this.#byName = new Map(files.map((file) => [file.name, file]));
    this.#byId = Map.groupBy(files, idOf);
    for (const file of files.filter(({ type }) => type === 'AVRO')) {
      const names = avroNamesIn(file.text);
      this.#avroNames.set(file, names);
      for (const name of names.defined)
        if (this.#byAvroName.get(name)?.push(file) === undefined) this.#byAvroName.set(name, [file]);
    }
  }

  /** The full name of an Avro file's type, and otherwise the path: what serializers call an import's subject. */
  defaultSubjectOf(file: DirectoryFile): string {
    return this.#avroNames.get(file)?.main ?? file.name;
  }

  importsOf(file: DirectoryFile): readonly WantedImport[] {
    if (file.type === 'JSON') return [...new Set(documentsIn(file.text))].map((name) => this.#findDocument(name, file));
    if (file.type === 'AVRO') return this.#avroNames.get(file)?.imported.map((name) => this.#findType(name)) ?? [];
    const { namesIn, pathsOf } = importRules.PROTOBUF;
    return [...new Set(namesIn(file))].map((name) => {
      const paths = [name, ...pathsOf(name, file).map((path) => beside(file, path))];
      return { name, key: name, files: this.#findFirst(paths, file) };
    });
  }

  /** Self-contained files often repeat a type, so the file that has it as its main type is preferred. */
  #findType(name: string): WantedImport {
    const defining = this.#byAvroName.get(name) ?? [];
    const own = defining.filter((file) => this.defaultSubjectOf(file) === name);
    return { name, key: name, files: own.length > 0 ? own : defining };
  }

  #findDocument(name: string, file: DirectoryFile): WantedImport {
    const id = URL.parse(name, idOf(file))?.href;
    const identified = id === undefined ? undefined : this.#byId.get(id);
    if (id !== undefined && identified !== undefined) return { name, key: id, files: identified };
    const key = URL.parse(name, 'schema:///')?.href ?? name;
    const paths = [beside(file, unescapePath(name)), unescapePath(name).replace(/^\//, '')];
    return { name, key, files: URL.canParse(name) ? [] : this.#findFirst(paths, file) };
  }

  #findFirst(paths: readonly string[], { type }: DirectoryFile): readonly DirectoryFile[] {
    const found = paths.flatMap((path) => this.#byName.get(posix.normalize(path)) ?? []);
    return found.filter((file) => file.type === type).slice(0, 1);
  }
}

function beside({ name }: DirectoryFile, path: string): string {
  return posix.join(posix.dirname(name), path);
}

/** The absolute `$id` of a JSON Schema, or its `id` in draft 4. */
function idOf({ type, text }: DirectoryFile): string | undefined {
  const json = type === 'JSON' ? parseJson(text) : undefined;
  const id = isJsonObject(json) ? (json['$id'] ?? json['id']) : undefined;
  return typeof id === 'string' ? URL.parse(id.replace(/#$/, ''))?.href : undefined;
}
