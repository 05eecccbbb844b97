"""Finds the points at which the sweep kills rcdoctor, from the journal and the log of an uninterrupted run."""

import itertools
import json
import re
from collections import namedtuple

AFTER_LINES = "RCDOCTOR_TEST_DIE_AFTER"
AFTER_COMMANDS = "RCDOCTOR_TEST_DIE_AFTER_COMMANDS"
# Longer than the CLIENT PAUSE of a Sentinel handover.
PAUSE_EXPIRY_SECONDS = 35
# What AFTER_COMMANDS counts during a drain or a rebalance. If a command is missing here, the cases miss their points, and say so.
CHANGING_COMMANDS = {"CLIENT KILL", "CLIENT PAUSE", "CLIENT UNPAUSE", "CONFIG REWRITE", "CONFIG SET", "FAILOVER",
                     "REPLICAOF", "SENTINEL FAILOVER", "SENTINEL FLUSHCONFIG", "SENTINEL RESET", "SENTINEL SET",
                     "CLUSTER FORGET", "CLUSTER MEET", "CLUSTER REPLICATE", "CLUSTER RESET", "CLUSTER SETSLOT", "MIGRATE"}
# The commands of a slot migration use several connections, so their order varies.
MIGRATION = "migration"

# rcdoctor is killed if `variable` is set to `count`. Its last action is then of this `kind`. The operator returns after
# `delay` seconds.
Point = namedtuple("Point", "name variable count kind delay", defaults=[0])


def kind_of(run):
    """The kind of a step, without its node and its values: "CONFIG SET maxmemory 1gb" is "config-set"."""
    words = run.split()
    if keywords := list(itertools.takewhile(str.isupper, words)):
        return "-".join(keywords).lower()
    if words[0] == "edit":
        return "remove-line" if "remove" in words else "edit-file"
    if "/" in words[0]:
        return "start-sentinel" if "--sentinel" in words else "start-server"
    return words[0]


def journal_kinds(state_home):
    """For each line of the journal, the kind of the step that it reports as done, or None."""
    entries = [json.loads(line) for path in sorted(state_home.glob("rcdoctor/journals/*.journal"))
               for line in path.read_text().splitlines()]
    return [kind_of(entry["run"]) if entry["event"] == "done" else None for entry in entries]


def command_kinds(trace):
    """For each batch of commands that change something, the kind of its last one. Reads a `--log-level trace`."""
    kinds, unfinished = [], {}
    for address, subject in re.findall(r"(\S+) (?:replied to|rejected) ([A-Z][A-Z -]*|\d+ commands)", trace):
        if subject in CHANGING_COMMANDS:
            unfinished[address] = kind_of(subject)
        elif subject.endswith("commands") and address in unfinished:
            kinds.append(unfinished.pop(address))
    return kinds


def step_points(kinds):
    """A point after the first step of each kind."""
    points = {}
    for count, kind in enumerate(kinds, 1):
        # Before the first change, CONFIG REWRITE only checks that a file is writable.
        if kind and kind not in points and (points or kind != "config-rewrite"):
            points[kind] = Point(kind, AFTER_LINES, count, kind)
    return list(points.values())


def handover_points(kinds):
    """Points inside a Sentinel handover, which the journal records as one step."""
    if "sentinel-failover" not in kinds:
        return []
    failover = kinds.index("sentinel-failover") + 1
    counts = {kind: count for count, kind in enumerate(kinds[:failover], 1)
              if kind in ("config-set", "client-pause", "sentinel-failover")}
    if "replicaof" in kinds[failover:]:
        counts["replicaof"] = kinds.index("replicaof", failover) + 1
    points = [Point(f"handover-{kind}", AFTER_COMMANDS, count, kind) for kind, count in counts.items()]
    expired = Point("handover-pause-expired", AFTER_COMMANDS, failover, "sentinel-failover", PAUSE_EXPIRY_SECONDS)
    return points + [expired]


def migration_points(kinds: list[str]) -> list[Point]:
    """Points around the first MIGRATE, which the journal records as a part of one step."""
    if "migrate" not in kinds:
        return []
    names = ["slot-open", "keys-moved", "slot-half-assigned"]
    return [Point(f"migration-{name}", AFTER_COMMANDS, count, MIGRATION)
            for count, name in enumerate(names, kinds.index("migrate"))]


def is_kind(found: str, wanted: str) -> bool:
    return found == wanted or wanted == MIGRATION and found in ("migrate", "cluster-setslot")
