"""A client that keeps writing through faults and repairs."""

import contextlib
import itertools
import random
import socket
import threading
import time
from collections import namedtuple
from concurrent.futures import ThreadPoolExecutor

from servers import PASSWORD, Endpoint, encode, read_reply

WRITES_PER_SECOND = 50
SHARE_OF_OVERWRITES = 0.2

# `number` is the value too. It only grows, so a key's value shows which of its writes a dataset reflects.
Write = namedtuple("Write", "number key host time")


class Application:
    """Writes during a `with` block. Keeps its connection until an error, and reconnects for the very next write."""

    key_prefix = "order:"
    timeout = 5

    def __init__(self, deployment):
        self.deployment = deployment
        self.acknowledged = []
        self.numbers = itertools.count(1)
        self.rng = random.Random(f"{deployment.history.seed}/application")
        self.stopped = threading.Event()

    def __enter__(self):
        self.writer = ThreadPoolExecutor(1).submit(self.run)
        return self

    def __exit__(self, *_):
        self.stopped.set()
        self.writer.result()

    def is_served(self):
        return bool(self.acknowledged) and time.time() - self.acknowledged[-1].time < 2

    def master_address(self):
        """Asks the first Sentinel that responds. Without Sentinel, the application knows only one address."""
        if not self.deployment.sentinels:
            master = self.deployment.configured_master
            return master.host, master.port
        for sentinel in self.deployment.sentinels:
            with contextlib.suppress(OSError):
                reply = sentinel.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main")
                if isinstance(reply, list):
                    return reply[0], int(reply[1])
        raise ConnectionError("no Sentinel reports a master")

    def wait_for_turn(self):
        """Returns False when the application has been stopped."""
        interval = 1 / WRITES_PER_SECOND
        return not self.stopped.wait(interval - time.monotonic() % interval)

    def run(self):
        while self.wait_for_turn():
            with contextlib.suppress(OSError):
                self.write_until_error(*self.master_address())

    def write_until_error(self, host, port):
        with socket.create_connection((host, port), self.timeout) as link, link.makefile("rb") as stream:
            def call(*command):
                link.sendall(encode(command))
                return read_reply(stream)

            call("AUTH", PASSWORD)
            while True:
                number = next(self.numbers)
                overwrites = self.acknowledged and self.rng.random() < SHARE_OF_OVERWRITES
                key = self.rng.choice(self.acknowledged).key if overwrites else f"{self.key_prefix}{number}"
                reply = call("SET", key, number)
                if reply.startswith("ASK "):
                    target = Endpoint(*reply.split()[2].rsplit(":", 1), PASSWORD)
                    reply = target.pipeline([("ASKING",), ("SET", key, number)])[1]
                if reply != "OK":
                    return
                self.acknowledged.append(Write(number, key, host, time.time()))
                if not self.wait_for_turn():
                    return
