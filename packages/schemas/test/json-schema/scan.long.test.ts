process.env['TEST_FULL'] = 'true';
await import('./scan.test.ts');
