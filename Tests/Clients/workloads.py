"""Applications that load a server; applications.py starts them. usage: PORT=N SOURCE=ADDRESS workloads.py NAME"""
import itertools
import os
import random
import socket
import sys
import threading
import time
import uuid

import redis

PORT, SOURCE = int(os.environ["PORT"]), os.environ["SOURCE"]
URL = f"redis://127.0.0.1:{PORT}/0"
plain_connect = socket.socket.connect


def connect(self, address):
    """Each application comes from a loopback address of its own."""
    self.bind((SOURCE, 0))
    plain_connect(self, address)


socket.socket.connect = connect
client = redis.Redis(port=PORT, host="127.0.0.1", socket_timeout=30)


def every(seconds, work):
    for number in itertools.count():
        work(number)
        time.sleep(seconds)


def django_cache():
    import django.conf
    django.conf.settings.configure(CACHES={"default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": URL}})
    from django.core.cache import cache
    return cache


def batch(commands):
    pipe = client.pipeline(transaction=False)
    for command in commands:
        pipe.execute_command(*command)
    pipe.execute(raise_on_error=False)


def innocent():
    """About 4,000 small reads and writes a second."""
    every(0.02, lambda n: batch([("GET", f"page:{random.randrange(500)}") for _ in range(90)]
                                + [("SETEX", f"page:{random.randrange(500)}", 60, "x" * 50) for _ in range(10)]))


def keys():
    cache = django_cache()
    every(1.5, lambda n: cache.keys("report:*"))


def delete_pattern():
    cache = django_cache()
    every(0, lambda n: cache.delete_pattern("report:*", itersize=1000))


def large_values():
    cache = django_cache()
    cache.set("catalogue", os.urandom(6 << 20), None)
    every(0.05, lambda n: cache.get("catalogue"))


def large_set():
    client.eval("for i=1,400000 do redis.call('SADD', 'followers:1', 'u'..i) end", 0)
    every(1, lambda n: client.sinterstore("followers:tmp", ["followers:1", "followers:1"]))


def script():
    every(1, lambda n: client.eval("local s=0 for i=1,2e7 do s=s+i end return 1", 0))


def expiry():
    code = "for i=1,50000 do redis.call('SET', 'session:'..ARGV[2]..':'..i, 'x', 'PXAT', ARGV[1]) end"
    for part in range(30):
        client.eval(code, 0, int(os.environ["START"]) * 1000 + 2000, part)


def eviction():
    every(1, lambda n: client.set(f"upload:{n}", b"x" * (8 << 20)))


def saves():
    """A complete save would outlast the measurement."""
    every(0.5, lambda n: batch([("BGSAVE", "CANCEL") if n % 2 else ("BGSAVE",)]))


def writes():
    every(0, lambda n: client.set("order", n))


def churn():
    def request(number):
        with redis.Redis(port=PORT, host="127.0.0.1") as own:
            own.get("user:1")
    every(0, request)


def leak():
    held = []
    for _ in range(int(os.environ.get("COUNT", 980))):
        held.append(socket.socket())
        held[-1].connect(("127.0.0.1", PORT))
    time.sleep(3600)


def fill():
    start, per_second = time.time(), int(os.environ.get("RATE", 1000))
    for number in itertools.count():
        batch([("SET", f"result:{uuid.uuid4()}", "x" * 1000) for _ in range(per_second // 10)])
        time.sleep(max(0, start + number / 10 - time.time()))


def slow_subscriber():
    subscription = client.pubsub()
    subscription.subscribe("prices")
    time.sleep(3600)


def publisher():
    every(0.02, lambda n: client.publish("prices", "x" * 40_000))


def subscriber():
    subscription = client.pubsub()
    subscription.subscribe("prices")
    for _ in subscription.listen():
        pass


def celery_jobs():
    import celery
    app = celery.Celery(broker=URL)
    every(0.1, lambda n: app.send_task("shop.mail", queue="mails"))


def rq_jobs():
    import rq
    every(0.2, lambda n: [rq.Queue(name, connection=client).enqueue("os.getpid", result_ttl=5)
                          for name in os.environ.get("QUEUES", "default reports").split()])


def rq_worker():
    import rq
    rq.SimpleWorker(["default"], connection=client).work(logging_level="ERROR")


def dramatiq_jobs():
    import dramatiq
    from dramatiq.brokers.redis import RedisBroker
    broker = RedisBroker(url=URL)
    actors = [dramatiq.actor(lambda: None, actor_name=name, queue_name=name, broker=broker)
              for name in os.environ.get("QUEUES", "default reports").split()]
    dramatiq.Worker(broker, queues={"default"}, worker_threads=1).start()
    every(0.2, lambda n: [actor.send() for actor in actors])


def sidekiq_jobs():
    script = os.path.join(os.path.dirname(os.path.abspath(__file__)), "sidekiq_jobs.rb")
    os.execvpe("sidekiq", ["sidekiq", "-r", script, "-c", "2"], {**os.environ, "REDIS_URL": URL, "RUBYOPT": "-W0"})


def cache_fill():
    every(0.1, lambda n: batch([("SET", f"page:{uuid.uuid4()}", "x" * 1000) for _ in range(20)]))


def warm_up():
    every(0.1, lambda n: batch([("SET", f"item:{random.randrange(8000)}", "x" * 1000) for _ in range(20)]))


def sessions():
    every(0.1, lambda n: batch([("SETEX", f"session:{uuid.uuid4()}", 40, "x" * 1000) for _ in range(20)]))


def sawtooth():
    every(0.1, lambda n: batch([("RPUSH", "batch", "x" * 20_000)] + [("UNLINK", "batch")] * (n % 400 == 399)))


def stream():
    client.xgroup_create("events", "workers", mkstream=True)

    def consume(number):
        for _, entries in client.xreadgroup("workers", "one", {"events": ">"}, block=1000) or []:
            client.xack("events", "workers", *[entry[0] for entry in entries])
    threading.Thread(target=every, args=(0, consume), daemon=True).start()
    every(0.05, lambda n: client.xadd("events", {"n": n}, maxlen=1000))


def forgetful_group():
    client.xgroup_create("events", "billing", id=0, mkstream=True)
    every(0, lambda n: client.xreadgroup("billing", "one", {"events": ">"}, block=1000))


globals()[sys.argv[1]]()
