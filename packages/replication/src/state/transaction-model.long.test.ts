process.env['TRANSACTION_MODEL_RUNS'] ??= '200';
await import('./transaction-model.test.ts');
