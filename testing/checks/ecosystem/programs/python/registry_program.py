"""Serializers of confluent-kafka with a schema registry: URL,URL SUBJECT. The commands are those of registry-clients.ts."""

import base64
import json
import sys

from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.confluent import meta_pb2
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.schema_registry.rule_registry import RuleRegistry
from confluent_kafka.schema_registry.serde import FieldRuleExecutor
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

urls, subject = sys.argv[1:3]


def later(number):
    return [f"later{index}" for index in range(number)]


def avro_schema(number):
    optional = [{"name": name, "type": "int", "default": 0} for name in later(number)]
    return json.dumps({"type": "record", "name": "Counted", "fields": [{"name": "number", "type": "int"}, *optional]})


def json_schema(number):
    properties = {name: {"type": "integer"} for name in ["number", *later(number)]}
    return json.dumps({"type": "object", "title": "Counted", "properties": properties, "additionalProperties": False})


def message_class(number):
    file = descriptor_pb2.FileDescriptorProto(name="counted.proto", package="acme", syntax="proto3")
    message = file.message_type.add(name="Counted")
    for index, name in enumerate(["number", *later(number)]):
        message.field.add(name=name, number=index + 1, type=5, label=1)
    pool = descriptor_pool.DescriptorPool()
    pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("acme.Counted"))


def write(format, number):
    client = SchemaRegistryClient({"url": urls})
    value = {"number": number}
    if format == "avro":
        serializer = AvroSerializer(client, avro_schema(number))
    elif format == "json":
        serializer = JSONSerializer(json_schema(number), client)
    else:
        message = message_class(number)
        serializer = ProtobufSerializer(message, client, {"use.deprecated.format": False})
        value = message(number=number)
    return serializer(value, SerializationContext(f"{subject}-{format}", MessageField.VALUE))


def read(format, record):
    client = SchemaRegistryClient({"url": urls})
    context = SerializationContext(f"{subject}-{format}", MessageField.VALUE)
    if format == "avro":
        return AvroDeserializer(client)(record, context)["number"]
    if format == "json":
        return JSONDeserializer(None, schema_registry_client=client)(record, context)["number"]
    return ProtobufDeserializer(message_class(0), {"use.deprecated.format": False}, client)(record, context).number


class Mask(FieldRuleExecutor):
    """Stands in for the CEL executor, which needs many more packages. The serializer chooses the fields by their tags."""

    def type(self):
        return "CEL_FIELD"

    def new_transform(self, ctx):
        return lambda _rule, _field, _value: "***"


def person_class():
    """A message whose file has options, a reserved number and a built-in import."""
    file = descriptor_pb2.FileDescriptorProto(name="person.proto", syntax="proto3", dependency=[meta_pb2.DESCRIPTOR.name])
    file.options.java_package = "com.acme"
    message = file.message_type.add(name="Person")
    message.reserved_range.add(start=2, end=3)
    message.field.add(name="name", number=1, type=9, label=1).options.Extensions[meta_pb2.field_meta].tags.append("PII")
    pool = descriptor_pool.Default()
    pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("Person"))


def write_person(format, schema, use_latest):
    client = SchemaRegistryClient({"url": urls})
    rules = RuleRegistry()
    rules.register_executor(Mask())
    options = {"conf": {"auto.register.schemas": False, "use.latest.version": use_latest}, "rule_registry": rules}
    value = {"name": "secret"}
    if format == "avro":
        serializer = AvroSerializer(client, schema, **options)
    elif format == "json":
        serializer = JSONSerializer(schema, client, **options)
    else:
        message = person_class()
        serializer = ProtobufSerializer(message, client, **options)
        value = message(**value)
    return serializer(value, SerializationContext(f"{subject}-{format}", MessageField.VALUE))


for line in sys.stdin:
    command, format, argument = line.split()
    try:
        if command == "write":
            print("=", base64.b64encode(write(format, int(argument))).decode(), flush=True)
        elif command in ("find", "mask"):
            record = write_person(format, base64.b64decode(argument).decode(), command == "mask")
            print("=", base64.b64encode(record).decode(), flush=True)
        else:
            print("=", read(format, base64.b64decode(argument)), flush=True)
    except Exception as error:
        print("!", repr(error).replace("\n", " "), flush=True)
