process.env['TEST_FULL'] = 'true';
await import('./placement.test.ts');
