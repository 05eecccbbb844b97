"""Plays one history, and compares what rcdoctor reports with what happened. Prints the result as JSON.

It takes the arguments of history.py. It checks causes by the wording of the findings, as an operator does.
"""

import json
import re
import shutil
import signal
import subprocess
import sys
import time
from collections import Counter
from pathlib import Path

import doctor
import events
from deployments import TAGS, Deployment
from player import Player
from servers import APP_PASSWORD, PASSWORD, Error

ENDS = {"kill", "stop", "restart", "restart-empty", "restart-old", "password-as-argument"}
LOGINS = {"break-login", "promote", "shard-password", "only-password", "password-as-argument", "user"}
# Each claim requires one of these events. A claim with an empty set is false in every history.
CLAIMS = {
    r"[Pp]assword|masterauth|[Aa]uthenticat": LOGINS,
    r"firewall|(port|connections) (\d+ |of a node )?(is|are) blocked|partition|can't (reach the|open) (cluster )?bus": {"cut"},
    r"is not running|has exited|exited later|server restarts|was killed|crashed|restarted|came back|started without": ENDS,
    r"is frozen|is stopped(?! before)|is suspended": {"freeze"},
    r"maxmemory|out of memory|OOM[- ]kill|is full": {"limit-memory"},
    r"(?<!not been )migrat|importing state|being moved": {"open-slot"},
    r"FLUSH": {"flush"},
    r"lost its data|has lost .*keys|empty": ENDS | {"flush", "open-slot"},
    r"CLIENT PAUSE|are paused": {"pause", "stop"},
    r"\bTLS\b|protected mode|nodes\.conf|\bdisk\b|resolve|announces|old address|wrong address|another address"
    r"|at its announced|loopback|same node ID|damaged|is corrupt|packets are (then )?lost|losing packets|[Ll]arge packets"
    r"|too new|script|blocked by a command|with a different address|AOF fsync|RDB file can't be loaded"
    r"|reached maxclients": set(),
}
LOST_DATA = {"persistence/data-lost", "replication/copy-differs", "slots/keys-in-unowned-slot"}


def examine(deployment, command, path):
    with path.open("w") as file:
        doctor.run(deployment, [*command, "--format", "json"], 120, file, errors=subprocess.DEVNULL)
    text = path.read_text()
    return json.loads(text) if text else {"verdict": "none", "findings": [], "cluster": {}}


def errors(report):
    return [finding for finding in report["findings"] if finding["severity"] in ("error", "critical")]


def false_causes(report, happened):
    def is_false(text):
        supported = [bool(needed & happened) for claim, needed in CLAIMS.items() if re.search(claim, text)]
        # If the text lists alternatives, one of them must be true.
        return bool(supported) and not (any if ", or " in text else all)(supported)

    return {f"{finding['rule']}: {finding['message']}" for finding in errors(report)
            if is_false(f"{finding['title']} {finding['message']}")}


def outlasts_healing(finding, history):
    """Whether the finding reports something that healing can't undo: lost data, or a series of restarts."""
    if finding["rule"] == "host/restart-loop":
        ends = Counter(event.node for event in history.events if event.kind in ENDS)
        return max(ends.values(), default=0) >= 3
    losses = ENDS | {"flush", "open-slot", "write-replica", "promote"}
    return any(event.kind in losses for event in history.events) and finding["rule"] in LOST_DATA


def halves(path, split):
    """Writes both halves of a file into directories beside it. `split` gives its header and records."""
    header, records = split(Path(path).read_bytes())
    for name, part in (("head", records[:len(records) // 2]), ("tail", records[len(records) // 2:])):
        half = Path(path).parent / name / Path(path).name
        half.parent.mkdir(exist_ok=True)
        half.write_bytes(header + b"".join(part))


def lines(data):
    return b"", data.splitlines(keepends=True)


def packets(data):
    records, start = [], 24
    while start < len(data):
        end = start + 16 + int.from_bytes(data[start + 8:start + 12], sys.byteorder)
        records.append(data[start:end])
        start = end
    return data[:24], records


def client_works(deployment):
    """Whether a write succeeds for each hash tag, at the node to which a client is sent."""
    def writes(node, tag, asking=False):
        command = ("SET", f"{{{tag}}}probe", "", "XX")  # The key never exists, so nothing is replicated.
        reply = node.pipeline([("ASKING",)] * asking + [command], timeout=2)[-1]
        if isinstance(reply, Error) and reply.startswith("ASK") and not asking:
            target = next(each for each in deployment.nodes if each.address == reply.split()[2])
            return writes(target, tag, asking=True)
        return not isinstance(reply, Error)

    try:
        masters = deployment.view().masters
        return all(masters[tag] and writes(masters[tag][0], tag) for tag in TAGS)
    except OSError:
        return False


def refuses_clients(node):
    """Whether the node replies CLUSTERDOWN, as an isolated node does while the others still serve clients."""
    try:
        return str(node.pipeline([("GET", "probe")], timeout=2)[0]).startswith("CLUSTERDOWN")
    except OSError:
        return False


def heal(deployment):
    deployment.bring_back()
    for node in deployment.nodes:
        node.pipeline([("CLIENT", "UNPAUSE"), ("CONFIG", "SET", "maxmemory", "64mb"), ("FUNCTION", "FLUSH")])
        node.pipeline([("CONFIG", "SET", "masterauth", PASSWORD), ("CONFIG", "SET", "requirepass", PASSWORD),
                       ("ACL", "SETUSER", "app", "reset", "on", f">{APP_PASSWORD}", "~*", "&*", "+@all"),
                       ("CONFIG", "REWRITE")])
        node.password = PASSWORD
    for sentinel in deployment.sentinels:
        sentinel.call("SENTINEL", "SET", "main", "auth-pass", PASSWORD)


def main(seed, mix, servers, root, records, _, program):
    history, root, records = events.draw(int(seed), mix), Path(root), Path(records)
    deployment = Deployment(history, (Path(servers) / history.server / "server").resolve(), root)
    happened, verdicts = {event.kind for event in history.events}, {}

    def log(text):
        with (records / "events.txt").open("a") as file:
            print(time.strftime("%H:%M:%S"), text, file=file)

    def scan(name):
        log(name)
        return examine(deployment, [program, "scan", *doctor.targets(deployment)], records / f"{name}.json")

    capture = None
    try:
        deployment.build()
        capture = subprocess.Popen(["tcpdump", "-i", "lo", "-Z", "root", "-B", "65536", "-w", records / "traffic.pcap"],
                                   stderr=subprocess.DEVNULL)
        Player(deployment, log).play()
        before = deployment.settle(4)
        capture.send_signal(signal.SIGINT)
        capture.wait()
        logs = [shutil.copy(server.log, records / f"{server.port}.log") for server in deployment.servers]
        worked, report, works = client_works(deployment), scan("broken"), client_works(deployment)
        log(f"the client {'works' if works else 'fails'}; the verdict is {report['verdict']}")
        verdicts["false cause"] = false_causes(report, happened)
        if not worked and not works and report["verdict"] not in ("errors", "critical", "none"):
            verdicts["wrong verdict"] = {f"{report['verdict']}, but the client fails"}
        if worked and works and history.topology == "cluster" and report["cluster"]["state"] == "fail" \
                and not any(map(refuses_clients, deployment.nodes)):
            verdicts["wrong verdict"] = {"down, but the client works"}
        heal(deployment)
        after = deployment.settle(6, patient=True)
        if not after.faults and client_works(deployment):
            verdicts["error when healed"] = {
                f"{finding['rule']}: {finding['message']}" for finding in errors(scan("healed"))
                if not outlasts_healing(finding, history)}
    finally:
        for server in deployment.servers:
            server.kill()
        if capture:
            capture.kill()
    for path in logs:
        halves(path, lines)
    halves(records / "traffic.pcap", packets)
    for folder in (records, records / "head", records / "tail"):
        for name, command in (("logs", ["scan", *sorted(folder.glob("*.log"))]),
                              ("capture", ["pcap", folder / "traffic.pcap"])):
            report = examine(deployment, [program, *command], folder / f"{name}.json")
            verdicts.setdefault(f"false from {name}", set()).update(false_causes(report, happened))
    print(json.dumps({"verdicts": {name: sorted(found) for name, found in verdicts.items() if found},
                      "before": sorted(before.faults), "after": sorted(after.faults)}))


if __name__ == "__main__":
    main(*sys.argv[1:])
