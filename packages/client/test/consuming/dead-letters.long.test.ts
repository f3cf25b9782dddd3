process.env['TEST_FULL'] = 'true';
await import('./dead-letters.test.ts');
