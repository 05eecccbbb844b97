"""Draws a history from a seed, and plays its events on a deployment."""

import random
import signal
import time
from collections import namedtuple

import oracle
from deployments import TAGS, slot
from servers import PASSWORD, copy_into, data_files, remove

SERVERS = ["redis-6.2.6", "redis-7.2.11", "redis-8.6.2", "redis-8.8.0", "valkey-9.1.0"]
TOPOLOGIES = {"cluster": 2, "replication": 1, "sentinel": 1}
PERSISTENCE = {"none": 1, "rdb": 1, "aof": 1}

# These were fixed before the first run. Changing one changes every seed, and figures can't be compared any more.
Kind = namedtuple("Kind", "weight weight_after_fault share_of_masters")
KINDS = {
    "write":         Kind(6, 45, 1.0),
    "delete":        Kind(3, 20, 1.0),
    "kill":          Kind(8, 8, 0.6),
    "stop":          Kind(4, 4, 0.5),
    "freeze":        Kind(7, 7, 0.6),
    "restart":       Kind(4, 4, 0.6),
    "restart-empty": Kind(9, 9, 0.7),
    "restart-old":   Kind(6, 6, 0.7),
    "break-login":   Kind(14, 14, 0.1),
    "cut":           Kind(8, 8, 0.5),
    "limit-memory":  Kind(5, 5, 0.8),
    "open-slot":     Kind(8, 8, 1.0),
    "failover":      Kind(5, 5, 0.0),
}
SAME_SHARD = 0.85  # Faults that hit one shard are the ones that make its copies unequal.
VARIANTS = {
    "write": ["", "", "and-save", "stale-client"],
    "delete": ["", "", "and-save", "stale-client"],
    "cut": ["from-shard", "from-all"],
    "limit-memory": ["full", "full", "lru"],
    "open-slot": ["", "", "", "", "stable-on-target", "stable-on-source"],
}

History = namedtuple("History", "seed server topology nodes persistence policy automatic_failover events")
Event = namedtuple("Event", "kind node variant waits")


def draw(seed):
    rng = random.Random(seed)

    def pick(weights):
        return rng.choices(list(weights), list(weights.values()))[0]

    server, topology, persistence = rng.choice(SERVERS), pick(TOPOLOGIES), pick(PERSISTENCE)
    nodes, shards = (6, 3) if topology == "cluster" else (rng.randint(2, 3), 1)
    policy, automatic_failover = rng.choice(["noeviction", "allkeys-lru"]), rng.random() < 0.75
    events, away, count, focus = [], set(), rng.randint(3, 8), rng.randrange(shards)
    while len(events) < count:
        after_fault = bool(events) and events[-1].kind not in ("write", "delete")
        kind = pick({name: row.weight_after_fault if after_fault else row.weight for name, row in KINDS.items()})
        shard = focus if rng.random() < SAME_SHARD else rng.randrange(shards)
        node = shard if rng.random() < KINDS[kind].share_of_masters else rng.choice(range(nodes)[shard::shards][1:])
        needs_node = not kind.startswith("restart") and kind not in ("write", "delete", "open-slot")
        if (kind == "open-slot" and topology != "cluster") or (needs_node and node in away):
            continue
        if kind in ("kill", "stop", "freeze"):
            away.add(node)
        elif kind.startswith("restart"):
            away.discard(node)
        events.append(Event(kind, node, rng.choice(VARIANTS.get(kind, [""])), rng.random() < 0.5))
    return History(seed, server, topology, nodes, persistence, policy, automatic_failover, events)


def describe(event):
    node = "" if event.kind in ("write", "delete", "open-slot") else f":{9001 + event.node}"
    return event.kind + node + (f"({event.variant})" if event.variant else "")


class Player:
    """Keeps what the servers acknowledged: `written` keys, and `deleted` keys, each with its marker."""

    def __init__(self, deployment, log):
        self.deployment, self.history, self.log = deployment, deployment.history, log
        self.written, self.deleted = set(), {}
        self.shards = 3 if deployment.topology == "cluster" else 1

    def play(self):
        self.step("a", Event("write", 0, "", False))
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
            hurried = following and following.kind not in ("write", "delete", "failover") and not event.waits
            if event.kind.startswith(("restart", "failover")) or (
                    event.kind in ("kill", "stop", "freeze", "cut") and not hurried):
                self.log(f"    settled: {sorted(self.deployment.settle(3).faults) or 'whole'}")

    def step(self, number, event):
        self.number, self.rng = number, random.Random(f"{self.history.seed}/{number}")
        self.log(f"{number}. {describe(event)}")
        node = self.deployment.nodes[event.node]
        try:
            result = getattr(self, event.kind.replace("-", "_"))(node, event.variant)
        except ConnectionError as error:  # Sentinel drops all clients of a node whose role it changes.
            result = f"interrupted: {error}"
        if result:
            self.log(f"    {result}")
        time.sleep(0.2)

    def set_keys(self, variant, names):
        """Writes as a client does. Yields the tag, the node and the keys that it acknowledged."""
        deployment = self.deployment
        masters = deployment.view().masters
        for index, tag in enumerate(TAGS):
            candidates, first = masters[tag], deployment.nodes[index // 2 % self.shards]
            if variant == "stale-client" and first.state == "running" and first.info()["role"] == "master":
                candidates = [first] + [node for node in candidates[1:] if node is not first]
            keys = [f"{{{tag}}}{self.number}.{name}" for name in names]
            for node in candidates:
                replies = self.send(node, [("SET", key, "x" * 500) for key in keys], node is not candidates[0])
                accepted = [key for key, reply in zip(keys, replies) if reply == "OK"]
                self.written.update(accepted)
                if accepted:
                    yield tag, node, accepted
                if not replies[0].startswith("ASK"):
                    break
        time.sleep(0.2)
        if variant == "and-save" and self.history.persistence == "rdb":
            for node in deployment.nodes:
                if node.state == "running":
                    node.call("SAVE")

    def shard(self, node):
        return self.deployment.nodes[self.deployment.nodes.index(node) % self.shards::self.shards]

    def send(self, node, commands, asking):
        if not (asking and self.shards > 1):
            return node.pipeline(commands)
        return node.pipeline([each for command in commands for each in (("ASKING",), command)])[1::2]

    def write(self, _, variant):
        done = self.set_keys(variant, range(self.rng.randint(3, 9)))
        return ", ".join(f"{len(keys)} {{{tag}}} at {node.port}" for tag, node, keys in done) or "nothing acknowledged"

    def delete(self, _, variant):
        """A marker key beside the deletions tells the oracle later which copies know of them."""
        done = []
        for tag, node, (marker,) in self.set_keys(variant, ["deletion"]):
            keys = sorted(key for key in node.call("KEYS", f"{{{tag}}}*") if not key.endswith("deletion"))[::3]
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
        used = int(node.call("INFO", "memory").split("used_memory:")[1].split()[0])
        policy, limit = ("noeviction", used // 2) if variant == "full" else ("allkeys-lru", used + 2**20)
        return node.pipeline([("CONFIG", "SET", "maxmemory-policy", policy), ("CONFIG", "SET", "maxmemory", limit)])

    def open_slot(self, node, variant):
        masters, index = self.deployment.view().masters, 2 * self.deployment.nodes.index(node) + self.rng.randrange(2)
        sources, targets = masters[TAGS[index]], masters[TAGS[(index + self.rng.choice([2, 4])) % 6]]
        if len(sources) != 1 or not targets:
            return "not possible: a master is away, or the slot is open"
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
