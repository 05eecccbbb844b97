"""Draws a history from a seed."""

import random
from collections import namedtuple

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
SAME_SHARD = 0.85  # Faults that hit one shard are the ones that make its datasets unequal.
VARIANTS = {
    "write": ["", "", "and-save", "stale-client"],
    "delete": ["", "", "and-save", "stale-client"],
    "cut": ["from-shard", "from-all"],
    "limit-memory": ["full", "full", "lru"],
    "open-slot": ["", "", "", "", "stable-on-target", "stable-on-source"],
    "overwrite": ["", "", "and-save", "stale-client"],
    "flush": ["all", "all", "database"],
    "functions": ["new", "replace"],
    "write-replica": ["database-0", "database-1"],
    "setting": ["maxmemory-policy", "maxmemory-policy", "maxmemory", "timeout", "appendfsync"],
    "user": ["off", "deleted", "new-password", "read-only"],
}

# What people do, and where. After the colon: the master or a replica of one shard, or any of its nodes.
ALL, NO_CLUSTER, NO_SENTINEL = list(TOPOLOGIES), ["replication", "sentinel"], ["cluster", "replication"]
STORIES = {
    "break-login:replica flush:master": ALL,
    "break-login:replica flush:master write": ALL,
    "cut:replica flush:master": ALL,
    "break-login:replica overwrite restart-old:master": ALL,
    "overwrite break-login:replica restart-old:master": ALL,
    "functions break-login:replica restart-old:master": ALL,
    "flush:master functions break-login:replica restart-empty:master": ALL,
    "write-replica:replica break-login:replica restart:master": NO_CLUSTER,
    "break-login:replica write-replica:replica write restart:master": NO_CLUSTER,
    "kill:master promote:replica overwrite restart:master": ALL,
    "cut:master promote:replica write overwrite": ALL,
    "promote:replica overwrite": ALL,
    "only-password:replica": NO_SENTINEL,
    "password-as-argument:any kill:any": ALL,
    "break-login:replica edit-file:replica": NO_SENTINEL,
}
# These break nothing, now or at the next failover.
CHOICES = {
    "setting:any": ALL,
    "user:any": ALL,
    "second-password:any": ALL,
    "shard-password:master": ["cluster"],
    "write-replica:replica": NO_CLUSTER,
    "edit-file:any": NO_SENTINEL,  # Sentinel rewrites the files at a failover.
}
WITHOUT_NODE = ("write", "overwrite", "delete", "functions", "open-slot")

# The faults beside a busy application, each with the kinds of persistence to draw from. An event with a question mark
# happens in half of the histories. The seeds take the stories in turn, so a few seeds cover them all.
BUSY_STORIES = {
    "busy-replication": [
        ("kill-master", "none rdb"),
        ("lag-replica kill-master", "rdb aof"),
        ("lag-replica? kill-everything", "rdb aof"),
        ("delay-sync restart-master", "none rdb"),
        ("lag-replica? kill-replica? kill-master", "none rdb aof"),
    ],
    "busy-sentinel": [
        ("kill-quorum kill-master", "none"),
        ("lag-replica kill-quorum? kill-master", "rdb aof"),
        ("fail-over? kill-everything", "rdb aof"),
        ("kill-quorum? delay-sync restart-master", "none rdb"),
        ("kill-replica? kill-quorum kill-sentinels? kill-master", "none rdb aof"),
    ],
}

History = namedtuple("History", "seed mix server topology nodes persistence policy automatic_failover events "
                                "sentinel_password", defaults=[False])
Event = namedtuple("Event", "kind node variant waits")


def needs_node(kind):
    return not kind.startswith("restart") and kind not in WITHOUT_NODE


def draw(seed, mix):
    """`mix` is "accidents", "choices", "lost" or "all", in which a seed has the same deployment, or a busy mix."""
    if mix in BUSY_STORIES:
        return draw_busy(seed, mix)
    history, rng = draw_accidents(seed), random.Random(f"{seed}/people")
    if mix == "accidents":
        return history
    if mix == "lost":  # Only what leaves all servers running, and the datasets unequal.
        kept = [event for event in history.events if event.kind in ("write", "delete", "cut", "failover", "break-login")]
        return history._replace(events=kept)
    shards = 3 if history.topology == "cluster" else 1
    shard = range(history.nodes)[history.events[0].node % shards::shards]

    def tell(stories):
        story = rng.choice([story for story, topologies in stories.items() if history.topology in topologies])
        nodes = {"": 0, "master": shard[0], "replica": rng.choice(shard[1:]), "any": rng.choice(shard)}
        return [Event(kind, nodes[role], rng.choice(VARIANTS.get(kind, [""])), True)
                for kind, _, role in (word.partition(":") for word in story.split())]

    if rng.random() < 0.25 or mix == "choices":
        events = [event for _ in range(rng.randint(1, 3)) for event in tell(CHOICES)]
        # A pause comes last, since it holds writes. Sentinel takes a long one for a failure.
        if history.topology != "sentinel" and rng.random() < 0.35:
            events.append(Event("pause", shard[0], "", True))
        return history._replace(mix="choices", automatic_failover=True, events=events)
    accidents = [event._replace(kind="overwrite") if event.kind == "write" and rng.random() < 0.5 else event
                 for event in history.events]
    choice = tell(CHOICES) if rng.random() < 0.5 else []
    if rng.random() < 0.25:
        return history._replace(mix="all", events=choice + accidents)
    first, last = rng.choice([0, 0, 1, 2]), rng.choice([0, 0, 1, 2])
    events = choice + accidents[:first] + tell(STORIES) + accidents[first:first + last]
    return history._replace(mix="all", events=events)


def draw_busy(seed, mix):
    rng = random.Random(f"{seed}/{mix}")
    topology = mix.removeprefix("busy-")
    story, persistence = BUSY_STORIES[mix][(seed - 1) % len(BUSY_STORIES[mix])]
    kinds = [word.rstrip("?") for word in story.split() if not word.endswith("?") or rng.random() < 0.5]
    return History(seed, mix, server=rng.choice(SERVERS), topology=topology, nodes=rng.choice([2, 3, 3]),
                   persistence=rng.choice(persistence.split()), policy="noeviction", automatic_failover=True,
                   events=[Event(kind, node=None, variant="", waits=False) for kind in kinds],
                   sentinel_password=topology == "sentinel" and rng.random() < 0.25)


def draw_accidents(seed):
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
        if (kind == "open-slot" and topology != "cluster") or (needs_node(kind) and node in away):
            continue
        if kind in ("kill", "stop", "freeze"):
            away.add(node)
        elif kind.startswith("restart"):
            away.discard(node)
        events.append(Event(kind, node, rng.choice(VARIANTS.get(kind, [""])), rng.random() < 0.5))
    return History(seed, "accidents", server, topology, nodes, persistence, policy, automatic_failover, events)


def describe(event):
    node = "" if event.node is None or event.kind in WITHOUT_NODE else f":{9001 + event.node}"
    return event.kind + node + (f"({event.variant})" if event.variant else "")
