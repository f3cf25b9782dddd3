process.env['TEST_FULL'] = 'true';
await import('./recordings.test.ts');
