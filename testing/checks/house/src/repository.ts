/** One TypeScript file of the repository. */
export interface SourceFile {
  /** From the repository's root, such as `packages/log/src/log/log.ts`. */
  readonly path: string;
  readonly text: string;
}

/** The fields of a package.json that the rules read. */
export interface Manifest {
  readonly name: string;
  readonly version?: string;
  readonly private?: boolean;
  readonly type?: string;
  readonly license?: string;
  readonly keywords?: readonly string[];
  readonly engines?: Readonly<Record<string, string>>;
  readonly bin?: Readonly<Record<string, string>>;
  readonly main?: string;
  readonly types?: string;
  readonly typesVersions?: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
  readonly files?: readonly string[];
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly embeddedDependencies?: readonly string[];
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
  readonly publishConfig?: {
    readonly access?: string;
    readonly exports?: Manifest['exports'];
  };
}

/** One workspace package. */
export interface WorkspacePackage {
  /** Its directory relative to the root, such as `packages/log`. */
  readonly directory: string;
  readonly manifest: Manifest;
  /** Directories that its tsconfig files reference, relative to the root, except its own. */
  readonly references: readonly string[];
  /** Names of its tsconfig files. */
  readonly tsconfigs: readonly string[];
  readonly files: readonly SourceFile[];
  readonly readme: string | undefined;
}

/** Everything that the rules look at. Tests make small ones by hand and plant violations in them. */
export interface Repository {
  readonly packages: readonly WorkspacePackage[];
  /** The root manifest, which npm installs when it is given the URL of the repository. */
  readonly rootManifest: Manifest;
  /** The tools that every package finds at the root. */
  readonly toolsManifest: Manifest;
  /** The references of the solution files at the root, by file name, as written. */
  readonly rootReferences: Readonly<Record<string, readonly string[]>>;
  /** The decision records. */
  readonly decisions: readonly SourceFile[];
  /** The Markdown files. */
  readonly documents: readonly SourceFile[];
  /** The changesets that wait for the next release. */
  readonly changesets: readonly SourceFile[];
  /** Whether a file or directory exists, by its path from the root. */
  exists(path: string): boolean;
}

/** A rule that is broken, and where. */
export interface Violation {
  readonly rule: string;
  /** A path, with `:line` where there is one. */
  readonly where: string;
  readonly message: string;
}

/** One line for each, to be compared with an empty list. */
export function describeViolations(violations: readonly Violation[]): string[] {
  return violations.map(({ rule, where, message }) => `${where}: ${message} [${rule}]`);
}

/** Whether a package is published with what it depends on inside, so that its users install little beside it. */
export function isBundled({ files }: Manifest): boolean {
  return files?.includes('dist/bundle') === true;
}

/** Whether a file is a test or serves tests alone. */
export function isTestFile(path: string): boolean {
  return path.endsWith('.test.ts') || /^(internal\/)?[^/]+\/[^/]+\/test\//.test(path) || path.startsWith('testing/');
}
