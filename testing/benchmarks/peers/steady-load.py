"""As src/sick-broker/load-program.ts, with librdkafka: python3 steady-load.py BOOTSTRAP TOPIC [KEY=VALUE…]"""
import itertools
import sys
import time

from confluent_kafka import Consumer, Producer

TICK_MS, PARTITIONS = 20, 6
bootstrap, topic = sys.argv[1:3]
common = {"bootstrap.servers": bootstrap, **dict(setting.split("=", 1) for setting in sys.argv[3:])}
producer = Producer({"enable.idempotence": True, **common})
consumer = Consumer({"group.id": topic, "auto.offset.reset": "earliest", **common})
consumer.subscribe([topic])


def on_delivery(error, _record):
    if error is not None:
        print("failed", error, flush=True)


for tick in itertools.count(int(time.time() * 1000 / TICK_MS)):
    while (record := consumer.poll(max(0, tick * TICK_MS / 1000 - time.time()))) is not None:
        if record.error() is None:
            print(record.value().decode(), int(time.time() * 1000), flush=True)
    producer.produce(topic, str(tick * TICK_MS), partition=tick % PARTITIONS, callback=on_delivery)
    producer.poll(0)
