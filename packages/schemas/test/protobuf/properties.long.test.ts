process.env['TEST_FULL'] = 'true';

await import('./properties.test.ts');
