import { resolve } from 'node:path';
import { LogError } from '../context/errors.ts';
import type { DirectoryUse } from '../context/log-context.ts';
import type { SharedResources } from '../resources/log-resources.ts';

const byOwner = new WeakMap<object, OpenDirectories>();

/** @throws LogError `LOG_LOCKED` */
export function useDirectory(resources: SharedResources, directory: string): Promise<DirectoryUse> {
  // Several sets of resources may share one journal, whose lock does not tell them apart.
  const owner = resources.journal ?? resources;
  const directories = byOwner.get(owner) ?? new OpenDirectories();
  byOwner.set(owner, directories);
  return directories.use(directory);
}

/** The directories of the logs that share resources or a journal. These logs take no lock, so this keeps them apart. */
class OpenDirectories {
  readonly #uses = new Map<string, DirectoryUse>();

  /** Waits for a log that is being closed. @throws LogError `LOG_LOCKED` */
  async use(directory: string): Promise<DirectoryUse> {
    const key = resolve(directory);
    for (let other = this.#uses.get(key); other !== undefined; other = this.#uses.get(key)) {
      if (other.closed === undefined) {
        const message = `the log in ${directory} is already open in this process; share that log, close it first, or pass readOnly`;
        throw new LogError('LOG_LOCKED', message);
      }
      await Promise.allSettled([other.closed]);
      other.end();
    }
    const use: DirectoryUse = {
      end: () => {
        if (this.#uses.get(key) === use) this.#uses.delete(key);
      },
    };
    this.#uses.set(key, use);
    return use;
  }
}
