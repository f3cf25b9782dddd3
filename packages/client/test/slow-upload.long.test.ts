process.env['TEST_FULL'] = 'true';
await import('./slow-upload.test.ts');
