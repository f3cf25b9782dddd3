import type { CheckedBlock } from './run-directory.ts';

/** A block in which something is to be told, a line each; none where it agrees or is not counted. */
export function describeBlock({ block, differences, verdict }: CheckedBlock): string[] {
  const place = `line ${block.line}: ${block.command}`;
  switch (verdict.kind) {
    case 'agrees':
    case 'not counted':
      return [];
    case 'agrees though listed':
      return [`${place}: agrees now; remove it from differences.list (${verdict.reason})`];
    case 'differs as listed':
      return [`${place}: differs as listed: ${verdict.reason}`];
    case 'differs':
      return [place, ...differences.map((difference) => `  ${difference}`)];
  }
}
