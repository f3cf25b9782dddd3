process.env['METADATA_MODEL_RUNS'] ??= '250';
await import('./sequential-model.test.ts');
