"""Runs one case of the sweep, inside the namespaces that `sweep` made for it, and prints the result as JSON.

usage: interruption.py TOPOLOGY REQUEST SERVER DIR RECORDS SECONDS BINARY [POINT CONTINUATION]
POINT is a `kills.Point` as JSON. Without it rcdoctor is not killed, and the result lists the points.
"""

import contextlib
import json
import shlex
import shutil
import signal
import sys
import time
from pathlib import Path

import busy
import events
import goals
import kills
import oracle
import report
from application import Application
from deployments import TAGS, slot
from hosts import HostedDeployment
from ledger import Ledger

OTHER_STATE_HOME = "other-state"
# Sentinel reconnects to a paused master after 15 s. With 3 s or 30 s, it then queues the demotion, which runs as soon
# as the pause ends and so hides a missing fence. It does not demote a server that has only just been marked as down.
HANDOVER_DOWN_AFTER_MS = 10000


class SweptDeployment(HostedDeployment):
    # The ledger must read a replica's keys during the outage.
    cluster_settings = ["cluster-allow-reads-when-down yes"]


class PatientApplication(Application):
    """Waits for the end of a pause instead of reconnecting, so it notices if a replaced master accepts writes again."""

    key_prefix = f"{{{TAGS[0]}}}order:"  # In a cluster, the slot belongs to the first node.
    timeout = 60

    def __init__(self, deployment, follows_master):
        super().__init__(deployment)
        self.follows_master = follows_master

    def master_address(self):
        if self.deployment.topology == "cluster":
            return self.first_reported(slot_owner)
        if self.deployment.topology == "replication" and self.follows_master:
            return self.first_reported(own_address_if_master)
        return super().master_address()

    def first_reported(self, ask):
        for node in self.deployment.nodes:
            with contextlib.suppress(OSError):
                if address := ask(node):
                    return address
        raise ConnectionError("no node reports a master")


def slot_owner(node):
    ranges = node.call("CLUSTER", "SLOTS")
    for first, last, owner, *_ in ranges if isinstance(ranges, list) else []:
        if first <= slot(TAGS[0]) <= last:
            return owner[0] or node.host, owner[1]
    return None


def own_address_if_master(node):
    return (node.host, node.port) if node.info().get("role") == "master" else None


class CheckingOperator(busy.Operator):
    """Checks the goal of the request after each command that reports it as reached or as undone."""

    subcommands = "scan|fix|drain|failover|set|password|rebalance"

    def __init__(self, request, seconds, transcript, log):
        super().__init__(request.deployment, seconds, transcript)
        self.request = request
        self.log = log
        self.statuses = []  # Of the commands that change servers.
        self.undone = False  # Whether the operator wants the original state.
        self.has_succeeded = False
        self.false_claims = []

    def repair(self, command, ledger, variables=""):
        discarded = ledger.discarded()
        status, output = self.confirm(variables + command)
        self.statuses.append(status)
        self.log(f"exit status {status}: {command}")
        is_undo = "--undo" in command
        if is_undo or self.request.is_continued_by(command):
            self.undone = is_undo
            self.has_succeeded = status == 0
            self.check_success("at once")
            # The original state of a recovery is the outage, in which clients can't read anything.
            if self.has_succeeded and not self.has_undone_recovery():
                ledger.record_success(output, discarded)
        return status, output

    def has_undone_recovery(self):
        return self.undone and isinstance(self.request, goals.Recovery)

    def check_success(self, moment):
        if self.has_succeeded:
            self.false_claims += [f"{moment}: {problem}" for problem in self.request.unmet(self.undone)]

    def follow_scan(self, ledger):
        self.follow(self.request.scan, self.request.scan, ledger)

    def continue_by(self, continuation, ledger):
        request = self.request
        if continuation == "resume":
            self.repair(request.resume, ledger)
        elif continuation == "repeat":
            state_home = shlex.quote(str(self.deployment.root / OTHER_STATE_HOME))
            self.repair(request.command, ledger, f"XDG_STATE_HOME={state_home} ")
            if isinstance(request, goals.Resize) and not self.has_succeeded:
                # Without its journal, a rebalance refuses an open slot, and names this repair.
                for command in f"rcdoctor fix {request.target} --apply", request.command:
                    self.repair(command, ledger, f"XDG_STATE_HOME={state_home} ")
        elif continuation == "scan":
            self.follow_scan(ledger)
        else:
            self.repair(request.undo, ledger)
            if self.has_undone_recovery():
                # Nobody would restart the servers during the outage.
                self.undone = self.has_succeeded = False
            if not self.has_succeeded:
                self.follow_scan(ledger)


def history_of(topology, request, server):
    """A setting or a password takes several steps on each node, so these requests get few nodes."""
    if request in ("set", "password"):
        nodes = 4 if topology == "cluster" else 2
    elif request in ("grow", "shrink"):
        nodes = 10 if request == "grow" else 8
    else:
        nodes = 6 if topology == "cluster" else 3
    return events.History(seed=0, mix="sweep", server=server, topology=topology, nodes=nodes, persistence="rdb",
                          policy="noeviction", automatic_failover=True, events=[])


def run_uninterrupted(operator, ledger, trace):
    """Returns the points at which to kill."""
    request = operator.request
    has_handover = isinstance(request, goals.Drain) and request.deployment.sentinels
    is_traced = has_handover or isinstance(request, goals.Resize)
    status, _ = operator.repair(request.command + (trace_options(trace) if is_traced else ""), ledger)
    points = kills.step_points(kills.journal_kinds(request.deployment.root / "state"))
    if status != 0 or not points:
        raise RuntimeError(f"without an interruption, the exit status is {status}, after {len(points)} kinds of steps")
    kinds = kills.command_kinds(trace.read_text()) if is_traced else []
    return points + kills.handover_points(kinds) + kills.migration_points(kinds)


def trace_options(trace):
    return f" --log-level trace 2>{shlex.quote(str(trace))}"


def kill_at(point, operator, trace):
    counts_commands = point.variable == kills.AFTER_COMMANDS
    command = f"{point.variable}={point.count} {operator.request.command}"
    status, _ = operator.confirm(command + (trace_options(trace) if counts_commands else ""))
    if counts_commands:
        kinds = kills.command_kinds(trace.read_text())
    else:
        kinds = kills.journal_kinds(operator.deployment.root / "state")
    if status != -signal.SIGKILL or not kinds or not kills.is_kind(kinds[-1], point.kind):
        done = ", ".join(filter(None, kinds)) or "no step"
        raise RuntimeError(f"missed the point: exit status {status} after {done}")


def restart_everything(deployment):
    """Stops Sentinels and replicas first and starts them last, so that the restart itself causes no failover."""
    masters = [node for node in deployment.nodes
               if node.state == "running" and oracle.patiently(goals.role, node) == "master"]
    order = deployment.sentinels + [node for node in deployment.nodes if node not in masters] + masters
    for server in order:
        if server.state == "running":
            server.signal(signal.SIGTERM, "stopped")
    for server in reversed(order):
        if not server.start():
            raise RuntimeError(f"{server.address} did not start again")


def key_names(deployment: SweptDeployment) -> dict[str, set[str]]:
    return {node.address: set(oracle.patiently(oracle.contents, node))
            for node in deployment.nodes if node.state == "running"}


def changes_by_restart(before: dict[str, set[str]], after: dict[str, set[str]]) -> list[str]:
    """The application only adds keys, and only to servers that have some already."""
    problems = []
    for address, keys in before.items():
        if missing := keys - after[address]:
            problems.append(f"{address} lacks {len(missing)} keys after the restart")
        if after[address] and not keys:
            problems.append(f"{address} was empty, and has {len(after[address])} keys after the restart")
    return problems


def unsaved_keys(deployment: SweptDeployment, moved: set[str]) -> list[str]:
    """A clean stop saves all keys, so only the file shows what a crash would have left."""
    master = deployment.settle(0).masters[TAGS[0]][0]
    dump = master.folder / "dump.rdb"
    missing = moved - (set(oracle.file_keys(deployment, dump)) if dump.exists() else set())
    return [f"{len(missing)} migrated keys are not in the RDB file of {master.address}"] if missing else []


def play(deployment, request_name, point, continuation, records, seconds):
    log, trace, points = busy.logger(records), records / "trace.txt", []
    with PatientApplication(deployment, follows_master=request_name == "drain") as application:
        request = goals.REQUESTS[request_name](deployment, application)
        operator = CheckingOperator(request, seconds, records / "fix.txt", log)
        request.wait_for_writes()
        request.prepare(operator)
        ledger = Ledger(deployment, application)
        earlier_keys = {write.key for write in ledger.writes()}
        log("the request begins")
        if point:
            kill_at(point, operator, trace)
            log(f"killed after {point.kind}")
            time.sleep(point.delay)
            operator.continue_by(continuation, ledger)
        else:
            points = run_uninterrupted(operator, ledger, trace)
        log(f"before the restart: {sorted(deployment.settle(3, patient=True).faults) or 'healthy'}")
        if isinstance(request, goals.Resize) and operator.has_succeeded and not operator.undone:
            operator.false_claims += unsaved_keys(deployment, earlier_keys)
        keys_before_restart = key_names(deployment)
        restart_everything(deployment)
        faults = sorted(deployment.settle(6, patient=True).faults)
        log(f"after the restart: {faults or 'healthy'}")
        operator.check_success("after the restart")
        altered = changes_by_restart(keys_before_restart, key_names(deployment))
        unmet = [] if operator.has_succeeded else request.unmet(operator.undone, seconds=5)
    fates = ledger.judge(["state", OTHER_STATE_HOME])
    (records / "writes.txt").write_text(report.writes(application.acknowledged, fates))
    verdicts = {name: [f"{len(writes)} writes"] for name, writes in fates.items() if writes}
    unreadable = [f"clients can't read {writes}" for writes in verdicts.get("false success", [])]
    verdicts["false success"] = operator.false_claims + unreadable
    if request_name == "drain" and deployment.sentinels and not faults and not request.accepts_writes_after_failback():
        problem = f"{request.master.address} refuses writes as the master"
        if operator.statuses and operator.statuses[-1] != 0:
            unmet.append(problem)
        else:
            verdicts["not served"] = [problem]
    verdicts["altered"] = altered
    verdicts["goal unmet"] = unmet
    return {"verdicts": {name: found for name, found in verdicts.items() if found}, "statuses": operator.statuses,
            "writes": len(application.acknowledged), "points": points}


def main(topology, request, server, root, records, seconds, program, point=None, continuation=None):
    server, root, records = Path(server), Path(root), Path(records)
    deployment = SweptDeployment(history_of(topology, request, server.name), (server / "server").resolve(), root)
    if (topology, request) == ("sentinel", "drain"):
        deployment.timeout_ms = HANDOVER_DOWN_AFTER_MS
    if request in ("grow", "shrink"):
        deployment.master_count, deployment.spare_count = 4, len(deployment.nodes) - 8
    (root / "bin/rcdoctor").symlink_to(program)
    try:
        deployment.build()
        point = point and kills.Point(*json.loads(point))
        result = play(deployment, request, point, continuation, records, float(seconds))
    finally:
        busy.keep_server_logs(deployment, records)
        for journal in root.glob("*state/rcdoctor/journals/*.journal"):
            shutil.copy(journal, records)
    print(json.dumps(result))


if __name__ == "__main__":
    main(*sys.argv[1:])
