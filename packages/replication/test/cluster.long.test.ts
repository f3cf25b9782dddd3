process.env['REPLICA_SEEDS'] ??= '40';
await import('./cluster.test.ts');
