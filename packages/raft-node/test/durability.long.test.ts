process.env['TEST_FULL'] = 'true';
await import('./durability.test.ts');
