/** One limited key beside many, and beside a long backlog, each at two sizes that differ by a factor of ten. */
export function limitedKeySizes(jobs = 1_000_000): readonly { readonly keys: number; readonly backlog: number }[] {
  const [small, medium] = [Math.ceil(jobs / 100), Math.ceil(jobs / 10)];
  return [
    { keys: 1, backlog: 1 },
    { keys: small, backlog: 1 },
    { keys: medium, backlog: 1 },
    { keys: 1, backlog: medium },
    { keys: 1, backlog: jobs },
  ];
}
