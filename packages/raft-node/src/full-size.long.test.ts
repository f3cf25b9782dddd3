process.env['TEST_FULL'] = 'true';
await import('./storage/durable-storage.test.ts');
await import('./storage/install.test.ts');
await import('./store/table-rows.test.ts');
