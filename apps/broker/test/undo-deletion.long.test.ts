process.env['TEST_FULL'] = 'true';
await import('./undo-deletion.test.ts');
