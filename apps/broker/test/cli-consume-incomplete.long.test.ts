process.env['TEST_FULL'] = 'true';
await import('./cli-consume-incomplete.test.ts');
