process.env['TEST_FULL'] = 'true';
await import('./restore-verdict.test.ts');
