process.env['PARTITION_CRASH_SEEDS'] ??= '40';
await import('./partition-crashes.test.ts');
