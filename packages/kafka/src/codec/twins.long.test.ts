process.env['CODEC_RUNS'] ??= '15';
process.env['TEST_FULL'] = 'true';
await import('./twins.test.ts');
