process.env['TEST_FULL'] = 'true';
await import('./compaction-model.test.ts');
await import('./compaction-replicas.test.ts');
await import('./compaction-transactions.test.ts');
