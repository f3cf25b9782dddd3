import { useBundledClient } from './src/clients/bundle.ts';
import { OptionError } from './src/options.ts';

/** `npm run bench -- NAME [options]`: runs one benchmark. */
const benchmarks: Readonly<Record<string, () => Promise<unknown>>> = {
  backup: () => import('./backup/bench.ts'),
  batches: () => import('./batches/bench.ts'),
  broker: () => import('./broker/bench.ts'),
  'cloud-disk': () => import('./cloud-disk/bench.ts'),
  cluster: () => import('./cluster/bench.ts'),
  disruptions: () => import('./disruptions/bench.ts'),
  failover: () => import('./failover/bench.ts'),
  figures: () => import('./figures/bench.ts'),
  idle: () => import('./idle/bench.ts'),
  mirror: () => import('./mirror/bench.ts'),
  outbox: () => import('./outbox/bench.ts'),
  queues: () => import('./queues/bench.ts'),
  release: () => import('./release/bench.ts'),
  scale: () => import('./scale/bench.ts'),
  'sick-broker': () => import('./sick-broker/bench.ts'),
  sustained: () => import('./sustained/bench.ts'),
  transport: () => import('./transport/bench.ts'),
  turns: () => import('./turns/bench.ts'),
};

if (process.argv.includes('--help')) {
  console.log(`Benchmarks: ${Object.keys(benchmarks).join(', ')}. Their options are in testing/benchmarks/README.md.`);
  process.exit(0);
}
const [name = ''] = process.argv.splice(2, 1);
const benchmark = benchmarks[name];
if (benchmark === undefined) {
  console.error(`there is no benchmark ${JSON.stringify(name)}; there are: ${Object.keys(benchmarks).join(', ')}`);
  process.exit(2);
}
await useBundledClient();
try {
  await benchmark();
} catch (thrown) {
  if (!isMistake(thrown)) throw thrown;
  console.error(`${thrown.message}\nThe options of ${name} are in testing/benchmarks/README.md.`);
  process.exitCode = 2;
}

/** In the options, which needs no stack trace. */
function isMistake(thrown: unknown): thrown is Error {
  return thrown instanceof OptionError || String(Object(thrown).code).startsWith('ERR_PARSE_ARGS_');
}
