process.env['METADATA_CODEC_RUNS'] ??= '100';
await import('./metadata.test.ts');
