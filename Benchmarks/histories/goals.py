"""The requests of the sweep: their commands, and what must hold on the servers when they or their undo succeed."""

import contextlib
import time
from collections import Counter

import doctor
import oracle
from busy import RECOVERY_SECONDS
from servers import NEW_PASSWORD, PASSWORD, pairs, wait_for

# Enough for a server that is just changing its role, and too little for Sentinel to correct a role by itself.
GRACE_SECONDS = 2
FENCE_DEFAULTS = {"min-replicas-to-write": "0", "cluster-migration-barrier": "1"}


def setting(node, name):
    return node.call("CONFIG", "GET", name)[1]


def saved_setting(server, name, default=None):
    """The value of the last line for this setting in the config file."""
    lines = [line.removeprefix(name) for line in server.config.read_text().splitlines() if line.startswith(f"{name} ")]
    return lines[-1].strip(' "') if lines else default


def role(node):
    if node.state != "running":
        return "stopped"
    info = node.info()
    return "master" if info["role"] == "master" else f"replica of {info['master_host']} {info['master_port']}"


def saved_role(node):
    master = saved_setting(node, "replicaof")
    return f"replica of {master}" if master else "master"


def remaining(list_problems, seconds):
    """The problems that are left after at most this long."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            problems = list(list_problems())
        except (OSError, KeyError) as error:  # A node is stopped or loading, or has dropped its clients.
            problems = [f"a server can't be examined: {error}"]
        if not problems or time.monotonic() > deadline:
            return problems
        time.sleep(0.4)


class Request:
    """`problems` yields what must be right as soon as rcdoctor exits, `delayed_problems` what may take time."""

    resume = "rcdoctor fix --resume --ssh"
    undo = "rcdoctor fix --undo --ssh"

    def __init__(self, deployment, application):
        self.deployment = deployment
        self.application = application
        self.master = deployment.nodes[0]
        self.target = (deployment.sentinels or deployment.nodes[1:])[0].address
        self.scan = f"rcdoctor scan {self.target} --ssh"

    def prepare(self, operator):
        pass

    def wait_for_writes(self, count=25):
        total = len(self.application.acknowledged) + count
        wait_for(lambda: len(self.application.acknowledged) >= total, "the application to write")

    def is_continued_by(self, command):
        """Whether exit status 0 of this command, which changes servers, says that the goal of the request holds."""
        return "--resume" in command or command.split()[1] == self.command.split()[1]

    def delayed_problems(self, undone):
        return []

    def unmet(self, undone, seconds=RECOVERY_SECONDS):
        """What is missing from the goal, or with `undone` from the original state."""
        return (remaining(lambda: self.problems(undone), GRACE_SECONDS)
                or remaining(lambda: self.delayed_problems(undone), seconds))


class Recovery(Request):
    """The master has crashed, and its RDB file is older than the data of its replicas. No failover is possible."""

    @property
    def command(self):
        return f"rcdoctor fix {' '.join(doctor.targets(self.deployment))} --ssh --apply"

    def prepare(self, operator):
        deployment = self.deployment
        # rcdoctor remembers the members and their files from a scan of the healthy deployment.
        operator.run(self.scan)
        for node in deployment.nodes:
            node.call("SAVE")
        self.wait_for_writes()
        voters = deployment.nodes[2:3] if deployment.topology == "cluster" else deployment.sentinels[1:]
        for server in [*voters, self.master]:
            server.kill()
        deployment.settle(deployment.timeout_ms / 1000 + 1)
        self.original_roles = self.roles()

    def roles(self):
        if self.deployment.topology == "cluster":
            return {node: role(node) for node in self.deployment.nodes}
        return {node: f"{role(node)}, saved as {saved_role(node)}" for node in self.deployment.nodes}

    def is_continued_by(self, command):
        return super().is_continued_by(command) and "--only" not in command and "--restore" not in command

    def problems(self, undone):
        if undone:
            yield from (f"{node.address} is {now}, and was {self.original_roles[node]}"
                        for node, now in self.roles().items() if now != self.original_roles[node])
            return
        yield from (f"{server.address} is stopped" for server in self.deployment.servers if server.state != "running")
        if self.deployment.topology == "replication" and role(self.master) != "master":
            yield f"{self.master.address}, the only address that the application knows, is not the master"

    def delayed_problems(self, undone):
        if not undone:
            yield from sorted(self.deployment.view().faults)
            if not self.application.is_served():
                yield "the application can't write"


class Drain(Request):
    @property
    def command(self):
        return f"rcdoctor drain {self.target} {self.master.address} --ssh --apply"

    def problems(self, undone):
        deployment = self.deployment
        shard = deployment.nodes[::3] if deployment.topology == "cluster" else deployment.nodes
        roles = {node: role(node) for node in shard}
        if (roles[self.master] == "master") != undone:
            yield f"{self.master.address} is {roles[self.master]}"
        if (masters := list(roles.values()).count("master")) != 1:
            yield f"there are {masters} masters"
        if deployment.topology != "cluster":  # A cluster node saves its role by itself.
            yield from (f"{node.address} is {roles[node]}, but saved as {saved_role(node)}"
                        for node in shard if roles[node] != saved_role(node))
        for node in shard:
            for name, original in FENCE_DEFAULTS.items():
                running, saved = setting(node, name), saved_setting(node, name, original)
                if (running, saved) != (original, original):
                    yield f"{node.address} has {name} {running}, saved as {saved}"

    def accepts_writes_after_failback(self):
        """Sentinel's own failover loses writes, so call this after they have been judged."""
        sentinel = self.deployment.sentinels[0]

        def is_preferred():
            replicas = map(pairs, sentinel.call("SENTINEL", "REPLICAS", "main"))
            return any(each["ip"] == self.master.host and each["slave-priority"] == "1" for each in replicas)

        def accepts_writes():
            with contextlib.suppress(OSError):
                return self.master.call("SET", "probe", 1) == "OK"

        if oracle.patiently(role, self.master) != "master":
            self.master.call("CONFIG", "SET", "replica-priority", 1)
            wait_for(is_preferred, "Sentinel to see the priority")
            wait_for(lambda: sentinel.call("SENTINEL", "FAILOVER", "main") == "OK", "Sentinel to begin the failover")
            wait_for(lambda: oracle.patiently(role, self.master) == "master", "the failover to the drained server")
        with contextlib.suppress(TimeoutError):
            return wait_for(accepts_writes, "a write", 15)
        return False


class Set(Request):
    ORIGINAL = str(64 * 2**20)
    REQUESTED = str(128 * 2**20)

    @property
    def command(self):
        return f"rcdoctor set {self.target} maxmemory {self.REQUESTED} --ssh --apply"

    def problems(self, undone):
        for node in self.deployment.nodes:
            if (value := setting(node, "maxmemory")) != (self.ORIGINAL if undone else self.REQUESTED):
                yield f"{node.address} has maxmemory {value}"


class Password(Request):
    def __init__(self, deployment, application):
        super().__init__(deployment, application)
        options = f"--new-password-file {doctor.new_password_file(deployment)} --ssh"
        self.command = f"rcdoctor password {self.target} {options} --apply"
        self.resume = f"rcdoctor password --resume {options}"
        self.undo = f"rcdoctor password --undo {options}"

    def problems(self, undone):
        wanted, other = (PASSWORD, "new") if undone else (NEW_PASSWORD, "old")
        for node in self.deployment.nodes:
            logins = oracle.logins(node)
            if "default with the password" not in logins:
                yield f"{node.address} refuses the old password"
            if ("default with the new password" in logins) == undone:
                yield f"{node.address} {'accepts' if undone else 'refuses'} the new password"
            if setting(node, "masterauth") != wanted:
                yield f"{node.address} has the {other} password as masterauth"
        for sentinel in self.deployment.sentinels:
            if saved_setting(sentinel, "sentinel auth-pass main") != wanted:
                yield f"{sentinel.address} has the {other} password as auth-pass"

    def delayed_problems(self, undone):
        return sorted(self.deployment.view().faults)


class Resize(Request):
    """A cluster of four shards gets a fifth, or loses its first. Either way, the application's slot moves."""

    def __init__(self, deployment, application, option: str, shard: list) -> None:
        super().__init__(deployment, application)
        self.command = f"rcdoctor rebalance {self.target} {option} {','.join(node.address for node in shard)} --apply"
        self.outsiders = shard if option == "--remove" else []

    def problems(self, undone: bool):
        members = [node for node in self.deployment.nodes if node not in self.outsiders]
        share = 16384 // (len(members) // 2)
        for node in self.deployment.nodes:
            view = node.call("CLUSTER", "NODES")
            if len(view.splitlines()) != (len(members) if node in members else 1) or "[" in view:
                yield f"{node.address} lists other members than expected, or an open slot"
            if setting(node, "cluster-allow-replica-migration") != "yes":
                yield f"{node.address} has a temporary setting"
        slots, replicas = Counter(), Counter(map(role, members))
        for first, last, master, *_ in members[0].call("CLUSTER", "SLOTS"):
            slots[master[2]] += last - first + 1
        if len(slots) * 2 != len(members) or any(count not in (share, share + 1) for count in slots.values()):
            yield f"the masters have {sorted(slots.values())} slots"
        if replicas.pop("master") != len(slots) or set(replicas.values()) != {1}:
            yield "some master does not have exactly one replica"


class Grow(Resize):
    def __init__(self, deployment, application) -> None:
        super().__init__(deployment, application, "--add", deployment.nodes[8:])


class Shrink(Resize):
    def __init__(self, deployment, application) -> None:
        super().__init__(deployment, application, "--remove", deployment.nodes[::4])


REQUESTS = {"recovery": Recovery, "drain": Drain, "set": Set, "password": Password, "grow": Grow, "shrink": Shrink}
