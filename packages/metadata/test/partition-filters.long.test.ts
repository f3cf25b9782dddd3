process.env['METADATA_FILTER_RUNS'] ??= '30';
await import('./partition-filters.test.ts');
