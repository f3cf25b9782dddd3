import { bundlePackage } from '../../client/scripts/bundle-package.ts';

/** Only with Datadog's tracer, because Jest cannot load that ES module. An application's bundle lacks the file. */
const forDatadog = `
if (globalThis._ddtrace !== undefined) {
  const { createRequire } = process.getBuiltinModule('node:module');
  const isInstalled = typeof __filename === 'string' && /dist.bundle.index\\.cjs$/.test(__filename);
  if (isInstalled) exports.Kafka = createRequire(__filename)('../../src/index.js');
}`;

await bundlePackage(new URL('..', import.meta.url), forDatadog);
