"""As drive.ts, with librdkafka through confluent-kafka: python3 librdkafka.py BOOTSTRAP TOPIC PARTITIONS"""
import sys
import threading
import time

from confluent_kafka import Consumer, Producer

bootstrap, topic, partitions = sys.argv[1], sys.argv[2], int(sys.argv[3])
lock = threading.Lock()


def say(line):
    with lock:
        sys.stdout.write(line.replace("\n", " ") + "\n")
        sys.stdout.flush()


def read():
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "readers", "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    while True:
        message = consumer.poll(0.1)
        if message is None:
            continue
        if message.error():
            say(f"error {message.error()}")
        else:
            say(f"read {message.value().decode()}")


def on_delivery(error, message):
    value = message.value().decode()
    say(f"acknowledged {value}" if error is None else f"failed {value} {error}")


def wait_for_end():
    sys.stdin.readline()
    stopped.set()


stopped = threading.Event()
threading.Thread(target=read, daemon=True).start()
threading.Thread(target=wait_for_end, daemon=True).start()
producer = Producer({"bootstrap.servers": bootstrap})
say("ready")
number = 0
next_time = time.monotonic()
while not stopped.is_set():
    partition = (number // 10 + 1) % partitions
    for _ in range(10):
        say(f"given {number}")
        producer.produce(topic, str(number), partition=partition, callback=on_delivery)
        number += 1
    next_time += 0.1
    while time.monotonic() < next_time:
        producer.poll(max(0, next_time - time.monotonic()))
producer.flush()
say("sent")
sys.stdin.readline()
