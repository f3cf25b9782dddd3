import { constants, copyFileSync, existsSync, renameSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { Machine } from '../../machine.ts';
import { OptionError } from '../../options.ts';
import { type Results, readResults, writeResults } from '../results.ts';
import { type PartName, partNames, standaloneParts } from './parts.ts';

export interface RunOptions {
  /** Default: all parts, or those of the run that is resumed. */
  readonly only: readonly PartName[] | undefined;
  readonly resumes: boolean;
  readonly isQuick: boolean;
  readonly machine: Machine;
}

/** A run writes beside the result file, and replaces that only when all its parts have completed. */
export interface Draft {
  readonly file: string;
  readonly pending: readonly PartName[];
  /** Creates the draft's file. Nothing is written before. */
  begin(): void;
  /** Returns false if a part has not completed. The previous result file stays, with the time in its name. */
  finish(): boolean;
}

/** @throws OptionError if the run would discard an unfinished one, or mix the figures of two machines */
export function openDraft(resultFile: string, options: RunOptions): Draft {
  const { only, resumes, isQuick } = options;
  // The figures of a quick run are not worth keeping.
  const file = isQuick ? resultFile : `${resultFile}.unfinished`;
  const isUnfinished = !isQuick && existsSync(file);
  if (isUnfinished && !resumes)
    throw new OptionError(`${file} has an unfinished run; continue it with --resume, or delete that file`);
  const results = readKeptParts(isUnfinished ? file : resultFile, options);
  const chosen = only ?? partNames.filter((name) => !isUnfinished || name in results.parts);
  const pending = chosen.filter((name) => !(resumes && results.parts[name]?.isComplete));
  // These entries tell a resumed run what is left.
  for (const name of pending)
    results.parts[name] = { commit: '', startedAt: '', isComplete: false, versions: {}, warmUps: {}, comparisons: {} };
  return {
    file,
    pending,
    begin: () => writeResults(file, results),
    finish() {
      if (!existsSync(file)) return pending.length === 0;
      const { parts } = readResults(file);
      if (isQuick) return pending.every((name) => parts[name]?.isComplete);
      if (!Object.values(parts).every(({ isComplete }) => isComplete)) return false;
      const time = new Date().toISOString().replaceAll(':', '');
      if (existsSync(resultFile)) copyFileSync(resultFile, `${resultFile}.until-${time}`, constants.COPYFILE_EXCL);
      renameSync(file, resultFile);
      return true;
    },
  };
}

function readKeptParts(file: string, { only, resumes, isQuick, machine }: RunOptions): Results {
  if (!(resumes || only !== undefined) || !existsSync(file)) return { isQuick, machine, parts: {} };
  const earlier = readResults(file);
  const fitsMachine = only?.every((name) => standaloneParts.has(name)) || isDeepStrictEqual(earlier.machine, machine);
  if (fitsMachine && earlier.isQuick === isQuick) return earlier;
  throw new OptionError(`${file} is from another machine or a quick run; measure all parts, or use --out`);
}
