process.env['TEST_FULL'] = 'true';
await import('./sequential-model.test.ts');
