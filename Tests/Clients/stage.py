"""Real servers on loopback, the libraries that fail against them, and rcdoctor."""

import itertools
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.append(f"{HERE}/../../scripts")
from servers import form_cluster

SERVER = os.environ.get("RCDOCTOR_TEST_SERVER", "redis-server")
# Bus ports are 10000 higher.
PORTS = itertools.count(11000)


def wait(what, holds):
    deadline = time.monotonic() + 60
    while True:
        try:
            if holds():
                return
        except (redis.RedisError, OSError):
            pass
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited a minute for {what}")
        time.sleep(0.05)


class Node:
    def __init__(self, stage, settings, host, tls):
        self.stage, self.host, self.tls, self.port = stage, host, tls, next(PORTS)
        self.name = f"[{host}]:{self.port}" if ":" in host else f"{host}:{self.port}"
        self.folder = os.path.join(stage.folder, str(self.port))
        os.mkdir(self.folder)
        ports = [f"port {self.port}"]
        if tls:
            ports = ["port 0", f"tls-port {self.port}", "tls-cluster yes", "tls-replication yes",
                     f"tls-cert-file {tls['cert']}", f"tls-key-file {tls['key']}", f"tls-ca-cert-file {tls['ca']}"]
        lines = ports + [f"bind {host}", f"dir {self.folder}", 'save ""', "logfile log", "repl-diskless-sync-delay 0"]
        with open(f"{self.folder}/redis.conf", "w") as file:
            file.write("\n".join(lines + list(settings)) + "\n")
        self.start()

    def start(self):
        self.process = self.stage.spawn(SERVER, f"{self.folder}/redis.conf")
        wait(f"{self.name} to answer", lambda: self("PING"))

    def kill(self):
        self.process.kill()
        self.process.wait()

    def connect(self):
        tls = self.tls and dict(ssl_ca_certs=self.tls["ca"], ssl_certfile=self.tls["cert"],
                                ssl_keyfile=self.tls["key"], ssl_check_hostname=False)
        kind = redis.SSLConnection if tls else redis.Connection
        return kind(host=self.host, port=self.port, password=self.stage.password, protocol=2, decode_responses=True,
                    driver_info=None, retry=Retry(NoBackoff(), 0), **(tls or {}))

    def __call__(self, *words):
        connection = self.connect()
        try:
            connection.send_command(*words)
            return connection.read_response()
        finally:
            connection.disconnect()

    call = __call__


class Stage:
    """One state of a cluster. `app` is how the application connects, `options` how the operator runs rcdoctor."""

    def __init__(self):
        self.folder = tempfile.mkdtemp(prefix="clients-")
        self.processes, self.held, self.ended = [], [], threading.Event()
        self.password, self.options, self.app = None, [], {}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.ended.set()
        for process in self.processes:
            process.kill()
            process.wait()
        self.held.clear()
        shutil.rmtree(self.folder)

    def spawn(self, *words):
        self.processes.append(subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        return self.processes[-1]

    def node(self, *settings, host="127.0.0.1", tls=None):
        login = [f"requirepass {self.password}", f"masterauth {self.password}"] if self.password else []
        return Node(self, login + list(settings), host, tls)

    def aim(self, host, port):
        """Sets the seed of the application, which is also the target of rcdoctor."""
        self.app.update(host=host, port=port)
        self.seed = self.address = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"

    def cluster(self, *settings, replicas=0, timeout=15000, **where):
        settings += ("cluster-enabled yes", f"cluster-node-timeout {timeout}")
        nodes = [self.node(*settings, **where) for _ in range(3 + 3 * replicas)]
        form_cluster(nodes)
        self.aim(nodes[0].host, nodes[0].port)
        return nodes

    def certificate(self, hosts="IP:127.0.0.1,DNS:localhost"):
        """Makes a CA and one certificate for servers and clients, and gives them to rcdoctor."""
        files = {name: f"{self.folder}/{name}.pem" for name in ["ca", "ca_key", "cert", "key"]}
        new = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
        for more in [["-subj", "/CN=CA", "-out", files["ca"], "-keyout", files["ca_key"]],
                     ["-subj", "/CN=server", "-out", files["cert"], "-keyout", files["key"], "-CA", files["ca"],
                      "-CAkey", files["ca_key"], "-addext", f"subjectAltName={hosts}",
                      "-addext", "basicConstraints=CA:FALSE"]]:
            subprocess.run(new + more, check=True, capture_output=True)
        self.options = ["--tls", "--cacert", files["ca"], "--cert", files["cert"], "--key", files["key"]]
        return files

    def silent_port(self):
        """A port that drops connection attempts, as a firewall does: its accept queue is full."""
        port = next(PORTS)
        self.held.append(socket.create_server(("127.0.0.1", port), backlog=0))
        self.held.append(socket.create_connection(("127.0.0.1", port)))
        return port

    def pause(self, nodes, seconds, every):
        """Stops the nodes in turn, until the stage ends."""

        def work():
            for node in itertools.cycle(nodes):
                node.process.send_signal(signal.SIGSTOP)
                self.ended.wait(seconds)
                node.process.send_signal(signal.SIGCONT)
                if self.ended.wait(every - seconds):
                    return

        threading.Thread(target=work).start()

    def error(self, library):
        """What the library logs in this state; empty if it works."""
        words = ["php", f"{HERE}/client.php"] if library == "phpredis" else [sys.executable, f"{HERE}/client.py", library]
        run = subprocess.run(words + [json.dumps(self.app)], capture_output=True, text=True, timeout=180)
        return run.stdout.strip()

    def doctor(self, *words, text=None):
        environment = {"PATH": os.environ["PATH"], "HOME": tempfile.mkdtemp(dir=self.folder), "LANG": "C.UTF-8",
                       "REDISCLI_AUTH": self.password or ""}
        words = [os.environ["RCDOCTOR"], *words, self.seed, *self.options, "--no-host"]
        return subprocess.run(words, input=text, capture_output=True, text=True, env=environment, timeout=300)
