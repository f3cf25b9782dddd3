process.env['TEST_FULL'] = 'true';
await import('./seeds.test.ts');
