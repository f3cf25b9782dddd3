process.env['PROTOBUF_SCHEMA_PAIRS'] ??= '6000';

await import('./properties.test.ts');
