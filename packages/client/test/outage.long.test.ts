process.env['TEST_FULL'] = 'true';
await import('./outage.test.ts');
