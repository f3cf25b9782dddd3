process.env['METADATA_BUILDER_RUNS'] ??= '10';
await import('./state-builder.test.ts');
