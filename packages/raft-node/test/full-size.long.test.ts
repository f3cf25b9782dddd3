process.env['RAFT_NODE_FULL_SIZE'] = '1';
await import('./cluster.test.ts');
await import('./disk-failover.test.ts');
await import('./propose-once.test.ts');
await import('./recovery.test.ts');
await import('./store/contention.test.ts');
