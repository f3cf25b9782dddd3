process.env['TEST_FULL'] = 'true';
await import('./exact-types.test.ts');
