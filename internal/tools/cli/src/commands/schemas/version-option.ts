import { InvalidArgumentError } from 'commander';

/** Reads `--schema-version`. */
export function versionOption(text: string): string {
  if (/^(latest|[1-9]\d{0,9})$/.test(text)) return text;
  throw new InvalidArgumentError('Allowed: an integer of at least 1, or latest.');
}
