process.env['COMPACTION_MODEL_RUNS'] ??= '60';
process.env['COMPACTION_REPLICAS_RUNS'] ??= '100';
process.env['COMPACTION_TRANSACTIONS_RUNS'] ??= '30';
await import('./compaction-model.test.ts');
await import('./compaction-replicas.test.ts');
await import('./compaction-transactions.test.ts');
