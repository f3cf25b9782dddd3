process.env['LOG_MODEL_RUNS'] ??= '1000';
await import('./model.test.ts');
