#!/usr/bin/env python3
"""Real servers for the scripts that `rcdoctor lab up` doesn't suit: their processes and files, and forming a cluster.

Python scripts import it. Shell scripts run it, and get cluster nodes without a password:

    scripts/servers.py start DIR 127.0.0.1:{9001..9006} --set 'cluster-node-timeout 1000'
    scripts/servers.py form 127.0.0.1:{9001..9006} --masters 3
    scripts/servers.py stop DIR
"""

import argparse
import contextlib
import itertools
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

PASSWORD, NEW_PASSWORD, APP_PASSWORD = (os.urandom(12).hex() for _ in range(3))


class Error(str):
    """An error reply."""


def encode(command):
    arguments = [each if isinstance(each, bytes) else str(each).encode() for each in command]
    return b"*%d\r\n" % len(arguments) + b"".join(b"$%d\r\n%s\r\n" % (len(each), each) for each in arguments)


def read_reply(stream):
    line = stream.readline().decode()
    if not line:
        raise ConnectionError("the server closed the connection")
    kind, rest = line[0], line[1:-2]
    if kind in "$*" and rest == "-1":
        return None
    if kind == "$":
        return stream.read(int(rest) + 2)[:-2].decode(errors="replace")
    if kind == "*":
        return [read_reply(stream) for _ in range(int(rest))]
    return {"+": str, "-": Error, ":": int}[kind](rest)


def pairs(reply):
    return dict(zip(reply[::2], reply[1::2]))


def wait_for(condition, what, timeout=40):
    deadline, pause = time.monotonic() + timeout, 0.02
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {timeout} s for {what}")
        time.sleep(pause)
        pause = min(pause * 1.5, 0.4)
    return result


def cluster_command(node, *arguments):
    reply = node.call("CLUSTER", *arguments)
    if isinstance(reply, Error):
        raise RuntimeError(f"{node.host}:{node.port} refused CLUSTER {arguments[0]}: {reply}")
    return reply


def meet(nodes):
    """Returns when each node knows all others. A node is anything with `host`, `port` and `call`."""
    for one, other in itertools.combinations(nodes, 2):
        cluster_command(one, "MEET", other.host, other.port)

    def knows_all(node):
        view = cluster_command(node, "NODES")
        return len(view.splitlines()) == len(nodes) and "handshake" not in view

    wait_for(lambda: all(map(knows_all, nodes)), "the nodes to meet", 180)


def form_cluster(nodes, masters=3):
    """The first nodes share the slots evenly, and the others replicate them in turn. Returns when all agree on that."""
    replicas = nodes[masters:]
    bounds = [round(index * 16384 / masters) for index in range(masters + 1)]
    for epoch, node in enumerate(nodes, 1):
        cluster_command(node, "SET-CONFIG-EPOCH", epoch)
    for node, first, end in zip(nodes, bounds, bounds[1:]):
        cluster_command(node, "ADDSLOTS", *range(first, end))
    meet(nodes)
    for replica, master in zip(replicas, itertools.cycle(nodes[:masters])):
        cluster_command(replica, "REPLICATE", cluster_command(master, "MYID"))

    def is_ready(node):
        return ("cluster_state:ok" in cluster_command(node, "INFO")
                and cluster_command(node, "NODES").count("slave") == len(replicas))

    wait_for(lambda: all("master_link_status:up" in node.call("INFO", "replication") for node in replicas)
             and all(map(is_ready, nodes)), "the cluster to form", 180)


class Endpoint:
    """A minimal RESP client, which connects for each call."""

    def __init__(self, host, port, password=None):
        self.host, self.port, self.password = host, int(port), password
        self.address = f"{host}:{port}"

    def pipeline(self, commands, timeout=15):
        """Starts with the last working password, since a failed AUTH leaves traces that a scan would find."""
        for password in dict.fromkeys([self.password, PASSWORD, NEW_PASSWORD]):
            login = [("AUTH", "default", password)] if password else []
            with socket.create_connection((self.host, self.port), timeout) as link, link.makefile("rb") as stream:
                link.sendall(b"".join(map(encode, [*login, *commands])))
                if not login or not read_reply(stream).startswith("WRONGPASS"):
                    self.password = password
                    return [read_reply(stream) for _ in commands]
        raise RuntimeError(f"{self.address} accepts none of the known passwords")

    def call(self, *command):
        return self.pipeline([command])[0]


class Server(Endpoint):
    def __init__(self, program, root, host, port, sentinel=False, password=PASSWORD):
        super().__init__(host, port, password)
        self.program, self.sentinel = program, sentinel
        self.folder = root / str(port)
        self.config = self.folder / ("sentinel.conf" if sentinel else "redis.conf")
        self.log, self.pidfile = self.folder / "server.log", self.folder / "server.pid"
        self.arguments, self.paused, self.copy_when_frozen = [], False, None
        # These differ for a server in other namespaces. `prefix` runs a command there.
        self.prefix = []
        self.proc = Path("/proc")
        self.folder_on_host = self.folder
        self.folder.mkdir(parents=True)

    def configure(self, lines):
        folder = self.folder_on_host
        common = [f"bind {self.host}", f"port {self.port}", "daemonize yes", f"dir {folder}",
                  f"logfile {folder / self.log.name}", f"pidfile {folder / self.pidfile.name}"]
        common += [f"requirepass {self.password}"] if self.password else []
        self.clustered = "cluster-enabled yes" in lines
        self.config.write_text("\n".join(common + lines) + "\n")
        self.config.chmod(0o600)

    def info(self, section="replication"):
        return dict(line.split(":", 1) for line in self.call("INFO", section).splitlines() if ":" in line)

    @property
    def state(self):
        """Asks the kernel, since a repair may start or stop servers too."""
        try:
            with open(f"{self.proc}/{int(self.pidfile.read_text())}/stat") as stat:
                letter = stat.read().rpartition(") ")[2][0]
        except (OSError, ValueError):
            return "stopped"
        return {"T": "frozen", "Z": "stopped", "X": "stopped"}.get(letter, "running")

    def answers(self):
        try:
            return self.call("PING") == "PONG"
        except OSError:
            return False

    def start(self):
        """Returns whether the server came up."""
        self.pidfile.unlink(missing_ok=True)
        config = self.folder_on_host / self.config.name
        command = [*self.prefix, self.program, config, *self.arguments] + ["--sentinel"] * self.sentinel
        if subprocess.run(command, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).returncode:
            return False
        try:
            wait_for(self.answers, f"{self.address} to start", 20)
        except TimeoutError:
            return False
        return True

    def send_signal(self, number):
        os.kill(int(self.pidfile.read_text()), number)

    def signal(self, number, state, timeout=40):
        self.send_signal(number)
        wait_for(lambda: self.state == state, f"{self.address} to be {state}", timeout)

    def kill(self):
        if self.state != "stopped":
            self.signal(signal.SIGKILL, "stopped")
            wait_for(lambda: not self.answers(), f"{self.address} to close its port")


def data_files(folder):
    return sorted([*folder.glob("dump.rdb"), *folder.glob("appendonly.aof"), *folder.glob("appendonlydir")])


def copy_into(folder, path):
    folder.mkdir(parents=True, exist_ok=True)
    (shutil.copytree if path.is_dir() else shutil.copy2)(path, folder / path.name)


def remove(path):
    shutil.rmtree(path) if path.is_dir() else path.unlink()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    start, form, stop = map(parser.add_subparsers(dest="action", required=True).add_parser, ["start", "form", "stop"])
    for action in start, stop:
        action.add_argument("folder", type=lambda text: Path(text).resolve())
    for action in start, form:
        action.add_argument("addresses", nargs="+", type=lambda text: text.rsplit(":", 1))
    start.add_argument("--set", action="append", default=[], help="a line for the config files")
    form.add_argument("--masters", type=int, default=3)
    options = parser.parse_args()
    if options.action == "start":
        for address in options.addresses:
            server = Server("redis-server", options.folder, *address, password=None)
            if server.answers():
                sys.exit(f"a server already runs at {server.address}; stop it first")
            server.configure(["cluster-enabled yes", 'save ""', "repl-diskless-sync-delay 0", *options.set])
            if not server.start():
                sys.exit(f"{server.address} did not start\n{server.log.read_text() if server.log.exists() else ''}")
    elif options.action == "form":
        form_cluster([Endpoint(*address) for address in options.addresses], options.masters)
    else:
        for pidfile in options.folder.glob("*/server.pid"):
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(pidfile.read_text()), signal.SIGKILL)
            pidfile.unlink()


if __name__ == "__main__":
    main()
