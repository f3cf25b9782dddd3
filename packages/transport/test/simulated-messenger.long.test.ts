process.env['TEST_FULL'] = 'true';
await import('./simulated-messenger.test.ts');
