process.env['MESSENGER_SEEDS'] ??= '100';
process.env['MESSENGER_FIRST_SEED'] = process.env['TEST_SEED'] ?? '1';
await import('./simulated-messenger.test.ts');
