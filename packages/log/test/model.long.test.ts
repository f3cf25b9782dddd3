process.env['TEST_FULL'] = 'true';
await import('./model.test.ts');
