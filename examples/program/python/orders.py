"""Sends 20 orders a second through the Proxy and consumes them, until it is killed. See docs/programs.md."""
import itertools
import json
import os
import sys
import threading
import time

from rocketmq import ClientConfiguration, Credentials, FilterExpression, Message, Producer, SimpleConsumer

TOPIC = os.environ["SWITCHLAB_TOPIC"]
CONFIG = ClientConfiguration(os.environ["SWITCHLAB_ENDPOINT"], Credentials())


def report(**fields):
    # One write for each line, so that the lines of two threads do not interleave.
    os.write(sys.stdout.fileno(), (json.dumps(fields) + "\n").encode())


def consume(consumer):
    while True:
        try:
            for message in consumer.receive(32, 10) or []:
                report(event="processed", id=message.body.decode())
                consumer.ack(message)
        except Exception as error:
            print("receive failed:", error, file=sys.stderr)
            time.sleep(0.2)


def send(producer, order):
    message = Message()
    message.topic, message.body = TOPIC, order.encode()
    report(event="sent", id=order)
    try:
        producer.send(message)
        report(event="acknowledged", id=order)
    except Exception as error:
        print(order, "failed:", error, file=sys.stderr)


report(protocol=1)
consumer = SimpleConsumer(CONFIG, os.environ["SWITCHLAB_GROUP"], {TOPIC: FilterExpression()}, await_duration=5)
consumer.startup()
threading.Thread(target=consume, args=[consumer], daemon=True).start()
producer = Producer(CONFIG, [TOPIC])
producer.startup()
for n in itertools.count(1):
    send(producer, f"order-{n}")
    time.sleep(0.05)
