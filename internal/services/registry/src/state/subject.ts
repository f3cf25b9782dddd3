import { lowerBound } from '@streambus/runtime';
import type { Version } from './model.ts';

/** The versions of a subject, in the order of their numbers. */
export class Subject {
  readonly name: string;
  readonly versions: Version[] = [];
  /** Changes with each change of a version. */
  revision = 0;
  /** The version in the last record that soft-deleted the whole subject. */
  deletedUpTo = 0;
  /** The estimated memory of the versions. A schema that subjects share counts for each of them. */
  heldBytes = 0;

  constructor(name: string) {
    this.name = name;
  }

  /** Adds or replaces a version. @returns the replaced one */
  set(version: Version): Version | undefined {
    this.revision++;
    const at = this.#place(version.version);
    const replaced = this.versions[at]?.version === version.version ? this.versions[at] : undefined;
    this.versions.splice(at, replaced === undefined ? 0 : 1, version);
    return replaced;
  }

  remove(version: number): Version | undefined {
    const at = this.#place(version);
    if (this.versions[at]?.version !== version) return undefined;
    this.revision++;
    return this.versions.splice(at, 1)[0];
  }

  get(version: number): Version | undefined {
    const found = this.versions[this.#place(version)];
    return found?.version === version ? found : undefined;
  }

  get latest(): Version | undefined {
    return this.versions.findLast(({ isDeleted }) => !isDeleted);
  }

  get isDeleted(): boolean {
    return this.latest === undefined;
  }

  #place(version: number): number {
    // New versions come last, so look there first.
    if ((this.versions.at(-1)?.version ?? 0) < version) return this.versions.length;
    return lowerBound(this.versions, (one) => one.version < version);
  }
}
