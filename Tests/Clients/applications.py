"""Real applications slow a server down, fill it or leave jobs undone, and rcdoctor must name the client.

usage: Tests/Clients/run-applications [incidents] [cost] [history] [watch] [--only PATTERN] [--show]

incidents  the last paragraph of `why` names the cause, and never blames the busier client that is innocent
cost       a measurement uses less than 2% of the time of a server with 1,000 connections
history    a watch records which client caused the load, and warns that a subscriber will be disconnected
watch      ten healthy set-ups get no warning in five minutes, and growing memory usage is reported in time
"""
import argparse
import contextlib
import glob
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
import time

import redis

HERE = os.path.dirname(os.path.abspath(__file__))
INNOCENT, GUILTY = "127.0.0.2", "127.0.0.3"
TIMEOUT = "redis.exceptions.TimeoutError: Timeout reading from 127.0.0.1:{port}"
OOM = "redis.exceptions.OutOfMemoryError: command not allowed when used memory > 'maxmemory'."
NO_RESULT = "celery.exceptions.TimeoutError: The operation timed out."

# name, server, settings, keys at first, guilty workloads, complaint, cause, whether the server can show the client
INCIDENTS = [
    ("keys", "redis-7.2", "", 1_000_000, "keys", TIMEOUT, r"stalled.*KEYS.*report", True),
    ("delete-pattern", "redis-8.8", "", 500_000, "delete_pattern", "slow", r"SCAN", True),
    ("large-values-valkey", "valkey-9.1", "", 0, "large_values", "slow", r"large replies.*catalogue", True),
    ("large-values", "redis-7.2", "", 0, "large_values", "slow", r"large replies", False),
    ("large-set", "valkey-9.1", "", 0, "large_set", "slow", r"stalled.*SINTERSTORE.*followers", True),
    ("script", "redis-8.8", "", 0, "script", TIMEOUT, r"stalled.*EVAL", True),
    ("expiry", "redis-7.2", "", 0, "expiry", TIMEOUT, r"keys expired", False),
    ("eviction", "redis-7.2", "--maxmemory 120mb --maxmemory-policy allkeys-lru", 1_200_000, "eviction", "slow", "evicted", False),
    ("fork", "valkey-9.1", "--rdb-key-save-delay 0", -4000, "saves", "slow", r"forked|BGSAVE", False),
    ("fsync", "redis-8.8", "--appendonly yes --appendfsync always", 0, "writes", "slow", r"AOF", False),
    ("no-cpu", "redis-7.2", "", 0, "", "slow", r"possibly for a CPU", False),
    ("churn", "redis-7.2", "", 0, "churn", "slow", r"new connections per second", True),
    ("leak", "redis-8.8", "--maxclients 1000", 0, "leak", "too many connections", r"980 connections", True),
    ("fill", "valkey-9.1", "--maxmemory 40mb", 0, "fill", OOM, r"result:\*.*limit will be reached in", False),
    ("subscriber", "redis-7.2", "--client-output-buffer-limit pubsub 0 0 0", 0, "slow_subscriber", "memory full", r"buffers", True),
    ("celery", "redis-7.2", "", 0, "celery_jobs", NO_RESULT, r"`mails`.*is not being consumed", False),
    ("rq", "redis-8.8", "", 0, "rq_jobs rq_worker", "stuck jobs", r"rq:queue:reports.*is not being consumed", False),
    ("dramatiq", "valkey-9.1", "", 0, "dramatiq_jobs", "stuck jobs", r"dramatiq:reports.*is not being consumed", False),
    ("sidekiq", "redis-7.2", "", 0, "sidekiq_jobs", "stuck jobs", r"queue:reports.*is not being consumed", False),
    ("no-worker", "valkey-9.1", "", 0, "celery_jobs rq_worker", "missing messages", r"`mails`.*is not being consumed", False),
    ("no-ack", "redis-8.8", "", 0, "stream forgetful_group", "stuck jobs", r"`billing`.*does not acknowledge", False),
    ("subscriber-behind", "redis-8.8", "--client-output-buffer-limit pubsub 0 0 0", 0, "slow_subscriber", "missing messages", r"unread messages", True),
]
HEALTHY = [
    ("innocent", ""), ("cache_fill", "--maxmemory 8mb --maxmemory-policy allkeys-lru"),
    ("cache_fill", "--maxmemory 200mb --maxmemory-policy allkeys-lfu"), ("warm_up", "--maxmemory 30mb"),
    ("sessions", "--maxmemory 30mb"), ("sawtooth", "--maxmemory 30mb"), ("stream", ""), ("rq_jobs rq_worker", ""),
    ("dramatiq_jobs", ""), ("publisher subscriber", ""),
]


class Server(contextlib.ExitStack):
    def __init__(self, port, version, settings):
        super().__init__()
        self.port = port
        program, = glob.glob(f"{os.environ['SERVERS']}/{version}*/server")
        folder = self.enter_context(tempfile.TemporaryDirectory())
        self.process = self.start(program, "--port", str(port), "--bind", "127.0.0.1", "--dir", folder, "--save", "",
                                  "--protected-mode", "no", "--enable-debug-command", "local", *settings.split())
        self.client = redis.Redis(port=port, host="127.0.0.1", socket_timeout=120)
        while subprocess.run([os.path.dirname(program) + "/bin/redis-cli", "-p", str(port), "ping"], capture_output=True).returncode:
            time.sleep(0.1)

    def start(self, *words, **options):
        process = subprocess.Popen(words, stdout=subprocess.DEVNULL, start_new_session=True, **options)
        self.callback(process.wait)
        self.callback(os.killpg, process.pid, signal.SIGKILL)
        return process

    def load(self, names, source, **variables):
        for name in names.split():
            self.start(sys.executable, "-B", HERE + "/workloads.py", name,
                       env={**os.environ, "PORT": str(self.port), "SOURCE": source, **variables})

    def doctor(self, *words):
        return subprocess.run([os.environ["RCDOCTOR"], *words, f"127.0.0.1:{self.port}", "--no-host"], text=True,
                              capture_output=True).stdout


def report(name, problem):
    print(f"{'FAILED' if problem else 'ok':6} {name} {problem or ''}", flush=True)
    return not problem


def starve(server, end):
    """Pauses the server periodically, as a CPU limit does."""
    while not end.wait(0.1):
        server.process.send_signal(signal.SIGSTOP)
        time.sleep(0.08)
        server.process.send_signal(signal.SIGCONT)


def incident(name, version, settings, keys, workloads, complaint, cause, is_visible):
    with Server(17400, version, settings) as server:
        if keys:
            server.client.execute_command("DEBUG", "POPULATE", *([keys] if keys > 0 else [-keys * 1000, "key", 1000]))
        start = int(time.time()) + (15 if name in ("expiry", "no-ack", "subscriber-behind") else 4)
        server.load("innocent" + " publisher" * name.startswith("subscriber"), INNOCENT)
        server.load(workloads, GUILTY, START=str(start))
        end = threading.Event()
        if name == "no-cpu":
            threading.Thread(target=starve, args=(server, end)).start()
        time.sleep(start - time.time())
        text = server.doctor("why", complaint.format(port=server.port), "--include-user-data")
        end.set()
    conclusion = " ".join(text.strip().split("\n\n")[-1].split())
    if OPTIONS.show:
        print(text)
    if INNOCENT in conclusion:
        return report(name, "blames the innocent client: " + conclusion)
    if not re.search(cause, conclusion):
        return report(name, "misses the cause: " + conclusion)
    return report(name, "misses the client: " + conclusion if is_visible and GUILTY not in conclusion else None)


def cost():
    with Server(17400, "redis-7.2", "") as server:
        server.load("leak", GUILTY, COUNT="1000")
        time.sleep(3)
        server.client.config_resetstat()
        server.doctor("why", "slow")
        percent = sum(entry["usec"] for entry in server.client.info("commandstats").values()) / 50_000
    return report(f"cost: {percent:.2f}% of 5 s, the scan included", "too much" if percent >= 2 else None)


def history():
    with Server(17400, "redis-7.2", "--client-output-buffer-limit pubsub 1gb 0 0") as server:
        server.client.execute_command("DEBUG", "POPULATE", 1_000_000)
        server.load("innocent publisher", INNOCENT)
        server.load("keys slow_subscriber", GUILTY)
        command = ["timeout", "50", os.environ["RCDOCTOR"], "watch", f"127.0.0.1:{server.port}", "--no-host", "--every", "5"]
        events = subprocess.run(command, text=True, capture_output=True).stdout
    past = subprocess.run([os.environ["RCDOCTOR"], "history", "--at", "20s"], text=True, capture_output=True).stdout
    return [report("who it was", None if re.search(rf"KEYS,\s+from\s+{GUILTY}", past) else past),
            report("a buffer that fills", None if f"pubsub client on host {GUILTY}" in events else events)]


def watch():
    with contextlib.ExitStack() as stack:
        servers = []
        for number, (workloads, settings) in enumerate(HEALTHY + [("fill", "--maxmemory 70mb")]):
            version = ["redis-7.2", "redis-8.8", "valkey-9.1"][number % 3]
            servers.append(stack.enter_context(Server(17400 + number, version, settings)))
            servers[-1].load(workloads, INNOCENT, QUEUES="default", RATE="100")
        file = stack.enter_context(tempfile.NamedTemporaryFile("w", suffix=".yaml"))
        json.dump({"clusters": [{"name": str(s.port), "nodes": [f"127.0.0.1:{s.port}"]} for s in servers]}, file)
        file.flush()
        command = [os.environ["RCDOCTOR"], "watch", "--clusters", file.name, "--no-host", "--no-history"]
        used = servers[-1].client.info()["used_memory"]
        output = subprocess.run(["timeout", "300", *command], text=True, capture_output=True).stdout
        now, filling = time.time(), servers.pop()
        memory = filling.client.info()
        full = now + (memory["maxmemory"] - memory["used_memory"]) * 300 / (memory["used_memory"] - used)
        events = [event for event in map(json.loads, output.splitlines()) if event.get("kind") == "opened"]
        # These are true of any server that is started like this.
        known = "auth/|persistence/no-|memory/maxmemory-unset"
        alarms = [event for event in events if event["severity"] not in ("notice", "info") and not re.match(known, event["rule"])]
        false = [event["text"] for event in alarms if str(filling.port) not in event["text"]]
        for server, (workloads, _) in zip(servers, HEALTHY):
            # The list of "sawtooth" is emptied every 40 s, so for 2 s it is the same as a queue without a worker.
            for complaint in ["slow"] if workloads == "sawtooth" else ["slow", "stuck jobs"]:
                answer = json.loads(server.doctor("why", complaint, "--for", "2s", "--format", "json"))
                false += [f"{server.port} {cause['cause']}" for cause in answer["candidates"] if cause["status"] == "confirmed"
                          and cause["cause"] != "evicted"]
    results = [report("ten healthy set-ups", false)]
    warning = next((event for event in alarms if event["rule"] == "operations/limit-ahead" and str(filling.port) in event["text"]), None)
    if not warning:
        return results + [report("memory that fills", "was not announced")]
    left = full - time.mktime(time.strptime(warning["time"][:19], "%Y-%m-%dT%H:%M:%S")) + time.timezone
    said = int(re.search(r"in (\d+) min", warning["text"]).group(1)) * 60
    is_right = left >= 300 and abs(said - left) <= left / 4
    return results + [report(f"memory that fills: {said} s announced, {left:.0f} s left", None if is_right else "wrong")]


parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("parts", nargs="*", default=["incidents", "cost", "history", "watch"])
parser.add_argument("--only", default="")
parser.add_argument("--show", action="store_true")
OPTIONS = parser.parse_args()
results = [incident(*entry) for entry in INCIDENTS if "incidents" in OPTIONS.parts and re.search(OPTIONS.only, entry[0])]
results += [cost()] if "cost" in OPTIONS.parts else []
results += history() if "history" in OPTIONS.parts else []
results += watch() if "watch" in OPTIONS.parts else []
print(f"{sum(results)} of {len(results)} pass")
sys.exit(not results or not all(results))
