process.env['OFFSETS_LOG_SEEDS'] ??= '10';
await import('./offsets-log.test.ts');
