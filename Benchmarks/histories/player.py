"""Plays the events of a history on a deployment."""

import random
import signal
import time

import oracle
from deployments import TAGS, slot
from events import Event, describe, needs_node
from servers import NEW_PASSWORD, PASSWORD, Error, copy_into, data_files, remove

DELIBERATE = ("write", "overwrite", "delete", "failover", "flush", "functions", "promote", "write-replica")


class Player:
    """Keeps what the servers acknowledged: `written` entries in their order, and `deleted` keys, each with its marker.
    Also the `logins` last seen on each node, and the names of what a person has `chosen`, as in `oracle.snapshot`."""

    def __init__(self, deployment, log):
        self.deployment, self.history, self.log = deployment, deployment.history, log
        self.written, self.deleted = [], {}
        self.logins, self.chosen = {}, set()
        self.plain = self.history.mix == "accidents"  # No TTL, and one database.
        self.shards = 3 if deployment.topology == "cluster" else 1

    def play(self):
        self.step("a", Event("write", 0, "", False))
        if any(event.variant == "replace" for event in self.history.events):
            self.step("a", Event("functions", 0, "replace", False))
        for node in self.deployment.nodes:
            node.call("SAVE")
            for path in data_files(node.folder):
                copy_into(self.deployment.root / "old" / str(node.port), path)
            if self.history.persistence != "rdb":
                remove(node.folder / "dump.rdb")
        self.step("b", Event("write", 0, "", False))
        events = self.history.events
        for number, (event, following) in enumerate(zip(events, events[1:] + [None]), 1):
            self.step(number, event)
            # The next fault comes either well before a failover or after it, so that a seed repeats.
            hurried = following and following.kind not in DELIBERATE and not event.waits
            if event.kind.startswith(("restart", "failover", "promote", "password-as-argument")) or (
                    event.kind in ("kill", "stop", "freeze", "cut") and not hurried):
                self.log(f"    settled: {sorted(self.deployment.settle(3).faults) or 'healthy'}")

    def step(self, number, event):
        self.number, self.rng = number, random.Random(f"{self.history.seed}/{number}")
        self.log(f"{number}. {describe(event)}")
        node = self.deployment.nodes[event.node]
        try:
            if needs_node(event.kind) and node.state != "running":
                result = "not possible: the node is down"
            else:
                result = getattr(self, event.kind.replace("-", "_"))(node, event.variant)
        except ConnectionError as error:  # Sentinel drops all clients of a node whose role it changes.
            result = f"interrupted: {error}"
        if result:
            self.log(f"    {result}")
        self.logins |= oracle.logins_of(self.deployment)
        time.sleep(0.2)

    def store(self, node, keys, asking=False, database=0):
        """Each step writes a value of its own. Returns the keys that the node acknowledged, and its replies."""
        entries = [oracle.Entry(f"{self.number}:".ljust(500, "x"), 0 if self.plain or index % 4 != 1
                                else self.rng.randint(1, 99)) for index in range(len(keys))]
        commands = [("SET", key, value, *["EX", days * oracle.DAY] * (days > 0))
                    for key, (value, days) in zip(keys, entries)]
        replies = node.pipeline([("SELECT", database), *commands])[1:] if database \
            else self.send(node, commands, asking)
        accepted = {key: entry for key, entry, reply in zip(keys, entries, replies) if reply == "OK"}
        for key, entry in accepted.items():
            self.written.append((oracle.name_of(key, database), entry))
            self.deleted.pop(oracle.name_of(key, database), None)
        return list(accepted), replies

    def set_keys(self, variant, names):
        """Writes as a client does; without `names`, over existing keys. Yields tag, node and acknowledged keys."""
        deployment = self.deployment
        masters = deployment.view().masters
        for index, tag in enumerate(TAGS):
            candidates, first = masters[tag], deployment.nodes[index // 2 % self.shards]
            if variant == "stale-client" and first.state == "running" and first.info()["role"] == "master":
                candidates = [first] + [node for node in candidates[1:] if node is not first]
            for node in candidates:
                keys = [f"{{{tag}}}{self.number}.{name}" for name in names] or self.keys_at(node, tag)[::2]
                accepted, replies = self.store(node, keys, node is not candidates[0])
                if not self.plain and self.shards == 1 and len(names) > 1:
                    self.store(node, keys[:2], database=1)
                if accepted:
                    yield tag, node, accepted
                if not (replies and replies[0].startswith("ASK")):
                    break
        time.sleep(0.2)
        if variant == "and-save" and self.history.persistence == "rdb":
            for node in deployment.nodes:
                if node.state == "running":
                    node.call("SAVE")

    def keys_at(self, node, tag):
        return sorted(key for key in node.call("KEYS", f"{{{tag}}}*") if not key.endswith("deletion"))

    def shard(self, node):
        return self.deployment.nodes[self.deployment.nodes.index(node) % self.shards::self.shards]

    def send(self, node, commands, asking):
        if not (asking and self.shards > 1):
            return node.pipeline(commands)
        return node.pipeline([each for command in commands for each in (("ASKING",), command)])[1::2]

    def write(self, _, variant, new=True):
        done = self.set_keys(variant, range(self.rng.randint(3, 9) if new else 0))
        return ", ".join(f"{len(keys)} {{{tag}}} at {node.port}" for tag, node, keys in done) or "nothing acknowledged"

    def overwrite(self, _, variant):
        return self.write(_, variant, new=False)

    def delete(self, _, variant):
        """A marker key beside the deletions tells the oracle later which datasets know of them."""
        done = []
        for tag, node, (marker,) in self.set_keys(variant, ["deletion"]):
            keys = self.keys_at(node, tag)[::3]
            replies = self.send(node, [("DEL", key) for key in keys], True)
            self.deleted.update({key: marker for key, reply in zip(keys, replies) if reply == 1})
            done.append(f"{replies.count(1)} {{{tag}}} at {node.port}")
        return ", ".join(done) or "nothing acknowledged"

    def kill(self, node, _):
        node.kill()

    def stop(self, node, _):
        try:
            node.signal(signal.SIGTERM, "stopped", timeout=8)
        except TimeoutError:  # A server does not stop while it writes its first AOF.
            node.kill()
            return "did not stop, killed"

    def freeze(self, node, _):
        node.copy_when_frozen = oracle.memory_copy(self.deployment, node)
        node.signal(signal.SIGSTOP, "frozen")

    def restart(self, node, _, files=None):
        node.kill()
        if files is not None:
            for path in data_files(node.folder):
                remove(path)
            for path in files:
                copy_into(node.folder, path)
        if not node.start():
            raise RuntimeError(f"{node.address} did not start again")

    def restart_empty(self, node, _):
        self.restart(node, _, [])

    def restart_old(self, node, _):
        self.restart(node, _, data_files(self.deployment.root / "old" / str(node.port)))

    def break_login(self, node, _):
        return node.pipeline([("CONFIG", "SET", "masterauth", "outdated"), ("CONFIG", "REWRITE"),
                              ("CLIENT", "KILL", "TYPE", "master")])

    def cut(self, node, variant):
        others = self.deployment.servers if variant == "from-all" else self.shard(node)
        self.deployment.cut(node, [other for other in others if other is not node])

    def limit_memory(self, node, variant):
        self.chosen -= {f"{node.port} maxmemory", f"{node.port} maxmemory-policy"}
        used = int(node.call("INFO", "memory").split("used_memory:")[1].split()[0])
        policy, limit = ("noeviction", used // 2) if variant == "full" else ("allkeys-lru", used + 2**20)
        return node.pipeline([("CONFIG", "SET", "maxmemory-policy", policy), ("CONFIG", "SET", "maxmemory", limit)])

    def open_slot(self, node, variant):
        masters, index = self.deployment.view().masters, 2 * self.deployment.nodes.index(node) + self.rng.randrange(2)
        sources, targets = masters[TAGS[index]], masters[TAGS[(index + self.rng.choice([2, 4])) % 6]]
        if len(sources) != 1 or not targets:
            return "not possible: a master is down, or the slot is open"
        source, target, number = sources[0], targets[0], slot(TAGS[index])
        keys = sorted(source.call("KEYS", f"{{{TAGS[index]}}}*"))[::2]
        steps = [(target, "CLUSTER", "SETSLOT", number, "IMPORTING", source.call("CLUSTER", "MYID")),
                 (source, "CLUSTER", "SETSLOT", number, "MIGRATING", target.call("CLUSTER", "MYID"))]
        if keys:
            steps.append((source, "MIGRATE", target.host, target.port, "", 0, 5000, "AUTH", PASSWORD, "KEYS", *keys))
        if variant:
            steps.append((target if variant == "stable-on-target" else source, "CLUSTER", "SETSLOT", number, "STABLE"))
        for server, *command in steps:
            if (reply := server.call(*command)) != "OK":
                break
        return f"slot {number} {{{TAGS[index]}}}, {len(keys)} keys from {source.port} to {target.port}: {reply}"

    def failover(self, node, _):
        deployment = self.deployment
        if deployment.sentinels:
            return deployment.sentinels[0].call("SENTINEL", "FAILOVER", "main")
        if deployment.topology == "cluster":
            shard = self.shard(node)
            running = [each for each in shard if each.state == "running"]
            replicas = [each for each in running if each.info()["role"] != "master"]
            force = ["FORCE"] * (len(running) < len(shard))
            reply = replicas[0].call("CLUSTER", "FAILOVER", *force) if replicas else "no replica"
            time.sleep(1)
            return reply
        deployment.configured_master = node
        for other in [node] + [each for each in deployment.nodes if each is not node and each.state == "running"]:
            master = ("NO", "ONE") if other is node else (node.host, node.port)
            other.pipeline([("REPLICAOF", *master), ("CONFIG", "REWRITE")])

    # What people do.

    def flush(self, node, variant):
        """By mistake: the keys do not count as deleted, so a dataset that still has them must not be lost."""
        return node.call("FLUSHALL" if variant == "all" else "FLUSHDB")

    def functions(self, _, variant):
        """A library on the master of each tag. "replace" overwrites the one that all RDB files have."""
        replies = []
        for tag, masters in self.deployment.view().masters.items():
            name = f"{tag}_{'main' if variant == 'replace' else self.number}"
            code = f"#!lua name={name}\nredis.register_function('{name}', function() return '{self.number}' end)"
            for node in masters[:1]:
                replies.append(node.call("FUNCTION", "LOAD", "REPLACE", code))
                if replies[-1] == name:
                    self.written.append((f"{name}()", oracle.Entry(code, 0)))
        return f"{sum(not isinstance(reply, Error) for reply in replies)} libraries"

    def write_replica(self, node, variant):
        if node.info()["role"] == "master":
            return "not possible: it is a master"
        self.configure([node], ("CONFIG", "SET", "replica-read-only", "no"))
        keys = [f"{{{TAGS[0]}}}{self.number}.{name}" for name in range(5)]
        return f"{len(self.store(node, keys, database=int(variant[-1]))[0])} keys"

    def promote(self, node, _):
        """Reconfigures no other node. Operators do this when Sentinel can't, here because of a wrong password."""
        deployment = self.deployment
        if deployment.topology == "cluster":
            return node.call("CLUSTER", "FAILOVER", "TAKEOVER")
        for sentinel in deployment.sentinels:
            sentinel.call("SENTINEL", "SET", "main", "auth-pass", "outdated")
        for each in deployment.nodes:
            if each.state == "running":
                each.call("CLIENT", "KILL", "TYPE", "normal")
        deployment.configured_master = deployment.promoted = node
        return self.configure([node], ("REPLICAOF", "NO", "ONE"))

    def pause(self, node, _):
        node.paused = True
        return node.call("CLIENT", "PAUSE", 3600_000, "WRITE")

    def configure(self, nodes, *commands):
        """Saves the change too: one that the next restart undoes would be a fault."""
        if any(node.state != "running" for node in nodes):
            return "not possible: a node is down"
        return [node.pipeline([*commands, ("CONFIG", "REWRITE")]) for node in nodes]

    def some(self, node):
        return self.shard(node) if self.shards > 1 and self.rng.random() < 0.5 else [node]

    def setting(self, node, name):
        policy = "noeviction" if self.history.policy == "allkeys-lru" else "allkeys-lru"
        value = {"maxmemory-policy": policy, "maxmemory": "128mb", "timeout": 3000, "appendfsync": "always"}[name]
        nodes = self.some(node)
        self.chosen |= {f"{each.port} {name}" for each in nodes}
        return self.configure(nodes, ("CONFIG", "SET", name, value))

    def edit_file(self, node, _):
        self.chosen.add(f"{node.port} pending edit")
        node.config.write_text(f"{node.config.read_text()}{oracle.PENDING_EDIT}\n")

    def user(self, node, variant):
        rules = {"off": ["off"], "new-password": ["resetpass", f">{NEW_PASSWORD}"], "read-only": ["-set"]}
        command = ("DELUSER", "app") if variant == "deleted" else ("SETUSER", "app", *rules[variant])
        return self.configure(self.some(node), ("ACL", *command))

    def second_password(self, node, _):
        return self.configure(self.some(node), ("ACL", "SETUSER", "default", f">{NEW_PASSWORD}"))

    def shard_password(self, node, _):
        result = self.configure(self.shard(node), *[("CONFIG", "SET", name, NEW_PASSWORD)
                                                    for name in ("masterauth", "requirepass")])
        for each in self.shard(node) if isinstance(result, list) else []:
            each.password = NEW_PASSWORD
        return result

    def only_password(self, node, _):
        """No other node requires a password."""
        settings = [("protected-mode", "no"), ("masterauth", ""), ("requirepass", "")]
        others = [each for each in self.deployment.nodes if each is not node]
        result = self.configure(others, *[("CONFIG", "SET", *setting) for setting in settings])
        return self.configure([node], ("CONFIG", "SET", "masterauth", "")) if isinstance(result, list) else result

    def password_as_argument(self, node, _):
        lines = node.config.read_text().splitlines(keepends=True)
        node.config.write_text("".join(line for line in lines if not line.startswith(("requirepass", "user default"))))
        node.arguments = ["--requirepass", node.password]
        self.stop(node, _)
        self.restart(node, _)
