/** Seeds and sizes for the randomized tests of all packages. This entry point is not published. */

/** Setting one of these would otherwise run the default seeds, and pass for a larger run. */
const retired = [
  /^(BACKUP|CLIENT|GROUP|JOB_FEATURE|OFFSETS_LOG|PARTITION_CRASH|REMOTE|REPLICA|ROUND_TRIP|SEEK|TABLE|WORKER_FAULT)_SEEDS$/,
  /^(CODEC|COMPACTION_\w+|DELAY|LOG_MODEL|METADATA_\w+|QUEUE|RAFT_CODEC|TRANSACTION_MODEL)_RUNS$/,
  /^RAFT_(ENROLL_SEEDS|MEMBERS|NODE_(CRASH_SEEDS|FULL_SIZE|ROUNDS|SEEDS)|SCHEDULES|SCHEDULE_SEED)$/,
  /^((MESSENGER|SWARM)_(FIRST_SEED|SEEDS)|JOB_COMBINATION_(MINUTES|SEEDS)|(AVRO|JSON|PROTOBUF)_SCHEMA_PAIRS)$/,
  /^(JSON_CASES|LOG_EXHAUSTIVE|REPLICATION_ALL_CASES|RESTORE_HISTORIES|TRANSPORT_FULL_SIZE)$/,
  /^TEST_(CODECS|RECORDINGS|SIGTERM_MOMENTS|SIMULATED_SEEDS|SWARM_SCALE)$/,
];

for (const name of Object.keys(process.env)) {
  if (retired.some((pattern) => pattern.test(name)))
    throw new Error(`${name} is no longer read. Use TEST_SEED and TEST_SEEDS, or npm run sim: see testing/README.md`);
}

function read(name: string, pattern: RegExp, expected: string): number | undefined {
  const text = process.env[name];
  if (text === undefined) return undefined;
  if (!pattern.test(text)) throw new Error(`${name} is "${text}"; it must be ${expected}`);
  return Number(text);
}

/** The seeds that fast-check draws and prints can be negative. */
export const chosenSeed: number | undefined = read('TEST_SEED', /^-?\d+$/, 'an integer');
export const chosenCount: number | undefined = read('TEST_SEEDS', /^[1-9]\d*$/, 'a positive integer');
export const firstSeed: number = chosenSeed ?? 1;

/** A long test sets `TEST_FULL`, and then imports ordinary files to repeat them at full size. */
export function isFull(): boolean {
  return process.env['TEST_FULL'] === 'true';
}

export function sized<Size>(ordinary: Size, full: Size): Size {
  return isFull() ? full : ordinary;
}

/** The number of seeds, or of a property's runs. `TEST_SEEDS` replaces both defaults. */
export function seedCount(ordinary: number, full: number = ordinary): number {
  return chosenCount ?? sized(ordinary, full);
}

/** {@link seedCount} consecutive seeds. */
export function seedRange(ordinary: number, full: number = ordinary): number[] {
  return Array.from({ length: seedCount(ordinary, full) }, (_, index) => firstSeed + index);
}
