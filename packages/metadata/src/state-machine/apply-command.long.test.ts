process.env['TEST_FULL'] = 'true';
await import('./apply-command.test.ts');
