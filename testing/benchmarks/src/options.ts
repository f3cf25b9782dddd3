/** A mistake in the options of a benchmark. */
export class OptionError extends Error {}

/** Reads `--NAME 3`. */
export function readNumber(name: string, given: string | number, least = 1): number {
  const number = Number(given);
  if (number >= least) return number;
  throw new OptionError(`--${name} has ${JSON.stringify(given)}; allowed: numbers from ${least}`);
}

/** Reads `--NAME 3` where a fraction is a mistake. */
export function readInteger(name: string, text: string, min: number, max: number): number {
  const number = Number(text);
  if (Number.isInteger(number) && number >= min && number <= max) return number;
  throw new OptionError(`--${name} has ${JSON.stringify(text)}; allowed: integers from ${min} to ${max}`);
}

/** Reads `--NAME 1,10,100`. */
export function readNumbers(name: string, text: string): readonly number[] {
  return text.split(',').map((one) => readNumber(name, one));
}

/** Reads `--NAME a,b`: some of the things that there are, by default all. */
export function readParts<Part extends string>(
  name: string,
  text: string | undefined,
  parts: readonly Part[],
): readonly Part[] {
  return (text?.split(',') ?? parts).map((one) => {
    const part = parts.find((known) => known === one);
    if (part !== undefined) return part;
    throw new OptionError(`--${name} has ${JSON.stringify(one)}; allowed: ${parts.join(', ')}, with commas between`);
  });
}
