/**
 * `npm run fuzz -- --frames N --seed S` sends bad input to a broker, `npm run fuzz -- transport --bytes N --seed S` to a transport,
 * `npm run fuzz -- schemas --seconds N --seed S` to the schema library, and `npm run fuzz -- registry` the same schemas to a broker.
 * Exits with 1 if that caused a problem.
 */
const args = process.argv.slice(2);
// pnpm hands on the `--` in front of what is meant for the script.
if (args[0] === '--') args.shift();
// So that what is treated badly ends with this process.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));
const targets = new Map([
  ['transport', () => import('./src/transport/command.ts')],
  ['schemas', () => import('./src/schemas/command.ts')],
  ['registry', () => import('./src/schemas/registry-command.ts')],
]);
const target = targets.get(args[0] ?? '');
const { run } = await (target?.() ?? import('./src/command.ts'));
process.exit(await run(target === undefined ? args : args.slice(1)));
