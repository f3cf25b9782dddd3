process.env['TEST_FULL'] = 'true';
await import('./state-builder.test.ts');
