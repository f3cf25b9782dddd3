process.env['TEST_FULL'] = 'true';
await import('./registry.test.ts');
