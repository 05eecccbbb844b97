"""One real server: a minimal RESP client, its process and its files."""

import os
import shutil
import signal
import socket
import subprocess
import time

PASSWORD, NEW_PASSWORD, APP_PASSWORD = (os.urandom(12).hex() for _ in range(3))


class Error(str):
    """An error reply."""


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


class Server:
    def __init__(self, program, root, host, port, sentinel=False):
        self.program, self.host, self.port, self.sentinel = program, host, port, sentinel
        self.address = f"{host}:{port}"
        self.folder = root / str(port)
        self.config = self.folder / ("sentinel.conf" if sentinel else "redis.conf")
        self.log, self.pidfile = self.folder / "server.log", self.folder / "server.pid"
        self.password, self.arguments, self.paused, self.copy_when_frozen = PASSWORD, [], False, None
        self.folder.mkdir(parents=True)

    def configure(self, lines):
        common = [f"bind {self.host}", f"port {self.port}", "daemonize yes", f"dir {self.folder}",
                  f"logfile {self.log}", f"pidfile {self.pidfile}", f"requirepass {PASSWORD}"]
        self.clustered = "cluster-enabled yes" in lines
        self.config.write_text("\n".join(common + lines) + "\n")
        self.config.chmod(0o600)

    def pipeline(self, commands, timeout=15):
        """Tries the password that worked last first, since a refused login leaves traces that a scan would find."""
        for password in dict.fromkeys([self.password, PASSWORD, NEW_PASSWORD]):
            request = ""
            for command in [("AUTH", "default", password), *commands]:
                request += f"*{len(command)}\r\n" + "".join(f"${len(str(word))}\r\n{word}\r\n" for word in command)
            with socket.create_connection((self.host, self.port), timeout) as link, link.makefile("rb") as stream:
                link.sendall(request.encode())
                if not read_reply(stream).startswith("WRONGPASS"):
                    self.password = password
                    return [read_reply(stream) for _ in commands]
        raise RuntimeError(f"{self.address} accepts none of the known passwords")

    def call(self, *command):
        return self.pipeline([command])[0]

    def info(self, section="replication"):
        return dict(line.split(":", 1) for line in self.call("INFO", section).splitlines() if ":" in line)

    @property
    def state(self):
        """Asks the kernel, since a repair may start or stop servers too."""
        try:
            with open(f"/proc/{int(self.pidfile.read_text())}/stat") as stat:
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
        command = [self.program, self.config, *self.arguments] + ["--sentinel"] * self.sentinel
        if subprocess.run(command, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).returncode:
            return False
        try:
            wait_for(self.answers, f"{self.address} to start", 20)
        except TimeoutError:
            return False
        return True

    def signal(self, number, state, timeout=40):
        os.kill(int(self.pidfile.read_text()), number)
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
