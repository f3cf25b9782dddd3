process.env['CODEC_RUNS'] ??= '15';
await import('./twins.test.ts');
