process.env['METADATA_PLACEMENT_RUNS'] ??= '100';
await import('./placement.test.ts');
