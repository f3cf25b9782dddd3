process.env['TEST_FULL'] = 'true';
await import('./cluster.test.ts');
await import('./disk-failover.test.ts');
await import('./propose-once.test.ts');
await import('./recovery.test.ts');
await import('./store/contention.test.ts');
