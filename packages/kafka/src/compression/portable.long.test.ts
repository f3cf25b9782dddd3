process.env['TEST_FULL'] = 'true';
await import('./portable.test.ts');
