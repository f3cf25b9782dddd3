process.env['TEST_FULL'] = 'true';
await import('./metadata.test.ts');
