/**
 * Serializers of Node with a schema registry: `node registry-clients.ts CLIENT URL,URL SUBJECT`.
 *
 * `write FORMAT NUMBER` registers a schema of its own, and responds with a record in base64. `read FORMAT RECORD` reads one without knowing its schema, and responds with
 * its number. `find FORMAT SCHEMA` writes a person with a registered schema, given in base64, and `mask FORMAT SCHEMA` with the rules of the latest version. The packages are in the directory that REGISTRY_PACKAGES names.
 */
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { ConfluentSchemaRegistry } from '@platformatic/kafka';
import { schemaOf } from './registry-schemas.ts';

const [name = '', urls = '', subject = ''] = process.argv.slice(2);
const addresses = urls.split(',');
const load = createRequire(`${process.env['REGISTRY_PACKAGES']}/package.json`);

interface RegistryClient {
  write(format: string, number: number): Promise<Uint8Array>;
  read(format: string, record: Buffer): Promise<number>;
  writePerson?(format: string, schema: string, useLatestVersion: boolean): Promise<Uint8Array>;
}

function confluentClient(): RegistryClient {
  const { SchemaRegistryClient, SerdeType, ...serdes } = load('@confluentinc/schemaregistry');
  const kinds = { avro: 'Avro', json: 'Json', protobuf: 'Protobuf' } as const;
  const kindOf = (format: string): string => kinds[format as keyof typeof kinds];
  const open = () => new SchemaRegistryClient({ baseURLs: addresses, createConnectorURLs: [] });
  return {
    async write(format, number) {
      const client = open();
      if (format === 'protobuf') {
        const { registry, message } = protobufMessage(number);
        const serializer = new serdes.ProtobufSerializer(client, SerdeType.VALUE, {
          registry,
          autoRegisterSchemas: true,
        });
        return serializer.serialize(`${subject}-${format}`, message);
      }
      await client.register(`${subject}-${format}-value`, {
        schemaType: format.toUpperCase(),
        schema: schemaOf(format, number),
      });
      const Serializer = serdes[`${kindOf(format)}Serializer`];
      const serializer = new Serializer(client, SerdeType.VALUE, {
        autoRegisterSchemas: false,
        useLatestVersion: true,
      });
      return serializer.serialize(`${subject}-${format}`, { number });
    },
    async read(format, record) {
      const Deserializer = serdes[`${kindOf(format)}Deserializer`];
      const read = await new Deserializer(open(), SerdeType.VALUE, {}).deserialize(`${subject}-${format}`, record);
      return read.number;
    },
    async writePerson(format, schema, useLatestVersion) {
      const client = open();
      const topic = `${subject}-${format}`;
      const rules = new serdes.RuleRegistry();
      rules.registerExecutor(new serdes.CelFieldExecutor());
      const options = { autoRegisterSchemas: false, useLatestVersion };
      const Serializer = serdes[`${kindOf(format)}Serializer`];
      if (format === 'protobuf') {
        const { registry, message } = protobufPerson();
        return new Serializer(client, SerdeType.VALUE, { ...options, registry }, rules).serialize(topic, message);
      }
      // These serializers cannot be given a schema, so applications look up its id.
      const info = { schemaType: format.toUpperCase(), schema };
      const chosen = useLatestVersion ? {} : { useSchemaId: await client.getId(`${topic}-value`, info, false) };
      return new Serializer(client, SerdeType.VALUE, { ...options, ...chosen }, rules).serialize(topic, {
        name: 'secret',
      });
    },
  };
}

/** A message whose file has options, a reserved number and a built-in import. */
function protobufPerson(): { readonly registry: object; readonly message: object } {
  const { create, createFileRegistry, createMutableRegistry, setExtension } = load('@bufbuild/protobuf');
  const { FieldOptionsSchema, FileDescriptorProtoSchema } = load('@bufbuild/protobuf/wkt');
  const meta = load('@confluentinc/schemaregistry/dist/confluent/meta_pb');
  const options = create(FieldOptionsSchema);
  setExtension(options, meta.field_meta, create(meta.MetaSchema, { tags: ['PII'] }));
  const field = [{ name: 'name', number: 1, type: 9, label: 1, options }];
  const file = create(FileDescriptorProtoSchema, {
    name: 'person.proto',
    syntax: 'proto3',
    dependency: ['confluent/meta.proto'],
    options: { javaPackage: 'com.acme' },
    messageType: [{ name: 'Person', field, reservedRange: [{ start: 2, end: 3 }] }],
  });
  const type = createFileRegistry(file, () => meta.file_confluent_meta).getMessage('Person');
  return { registry: createMutableRegistry(type), message: create(type, { name: 'secret' }) };
}

/** A message and its type, as applications have them from generated code. */
function protobufMessage(number: number): { readonly registry: object; readonly message: object } {
  const { create, createFileRegistry, createMutableRegistry } = load('@bufbuild/protobuf');
  const { FileDescriptorProtoSchema } = load('@bufbuild/protobuf/wkt');
  const names = ['number', ...Array.from({ length: number }, (_, index) => `later${index}`)];
  const field = names.map((fieldName, index) => ({ name: fieldName, number: index + 1, type: 5, label: 1 }));
  const file = { name: 'counted.proto', package: 'acme', syntax: 'proto3', messageType: [{ name: 'Counted', field }] };
  const files = createFileRegistry(create(FileDescriptorProtoSchema, file), () => undefined);
  const type = files.getMessage('acme.Counted');
  return { registry: createMutableRegistry(type), message: create(type, { number }) };
}

/** It knows one address, so the test gives it a broker that stays. */
function kafkajsClient(): RegistryClient {
  const { SchemaRegistry, SchemaType, COMPATIBILITY } = load('@kafkajs/confluent-schema-registry');
  const open = () => new SchemaRegistry({ host: addresses.at(-1) });
  return {
    async write(format, number) {
      const registry = open();
      const type = format === 'avro' ? SchemaType.AVRO : SchemaType.JSON;
      const schema = { type, schema: schemaOf(format, number) };
      const options = { subject: `${subject}-${format}-value`, compatibility: COMPATIBILITY.BACKWARD };
      const { id } = await registry.register(schema, options);
      return registry.encode(id, { number });
    },
    read: async (_format, record) => (await open().decode(record)).number,
  };
}

/** It reads schemas, and does not register them. */
function platformaticClient(): RegistryClient {
  const open = () => new ConfluentSchemaRegistry<unknown, unknown>({ url: addresses.at(-1) ?? '' });
  const fetchSchema = (registry: ReturnType<typeof open>, id: number): Promise<void> =>
    new Promise((resolve, reject) => {
      void registry.fetchSchema(id, (error) => (error ? reject(error) : resolve()));
    });
  return {
    async write(format, number) {
      const response = await fetch(`${addresses.at(-1)}/subjects/${subject}-${format}-value/versions`, {
        method: 'POST',
        headers: { 'content-type': 'application/vnd.schemaregistry.v1+json' },
        body: JSON.stringify({ schemaType: format.toUpperCase(), schema: schemaOf(format, number) }),
      });
      const { id } = (await response.json()) as { id: number };
      const registry = open();
      await fetchSchema(registry, id);
      const message = { topic: `${subject}-${format}`, value: { number }, metadata: { schemas: { value: id } } };
      return registry.getSerializers().value?.({ number }, undefined, message) as Uint8Array;
    },
    async read(_format, record) {
      const registry = open();
      await fetchSchema(registry, record.readUInt32BE(1));
      const value = registry.getDeserializers().value?.(record) as { number: number } | undefined;
      return value?.number ?? -1;
    },
  };
}

const clients: Readonly<Record<string, () => RegistryClient>> = {
  confluent: confluentClient,
  kafkajs: kafkajsClient,
  platformatic: platformaticClient,
};

const client = clients[name]?.();
for await (const line of createInterface(process.stdin)) {
  const [command, format = '', value = ''] = line.split(' ');
  try {
    if (command === 'write') {
      const record = await client?.write(format, Number(value));
      console.log(`= ${Buffer.from(record ?? []).toString('base64')}`);
    } else if (command === 'find' || command === 'mask') {
      const record = await client?.writePerson?.(format, Buffer.from(value, 'base64').toString(), command === 'mask');
      console.log(`= ${Buffer.from(record ?? []).toString('base64')}`);
    } else console.log(`= ${await client?.read(format, Buffer.from(value, 'base64'))}`);
  } catch (thrown) {
    console.log(`! ${String((thrown as Error).stack ?? thrown).replaceAll('\n', ' ')}`);
  }
}
process.exit();
