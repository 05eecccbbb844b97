"""Runs one history that ends with permanently lost hosts, and prints the result as JSON. Usage: see history.py."""

import json
import random
import re
import shlex
import shutil
import sys
import time
from pathlib import Path

import doctor
import events
import oracle
import report
from deployments import TAGS, Deployment, nft
from player import Player
from servers import PASSWORD, Server


def hidden(server):
    return server.folder.parent / "lost/for/good" / server.folder.name


def lose(deployment, rng):
    """Kills a master and some others, and hides their files. At least one node is left."""
    masters = [node for node in deployment.nodes if node.state == "running" and node.info()["role"] == "master"]
    first = rng.choice(masters or deployment.nodes)
    others = [node for node in deployment.nodes if node is not first]
    # A cluster recovers by itself unless it loses its majority or a whole shard.
    shard = deployment.nodes[deployment.nodes.index(first) % 3::3]
    lost = rng.choice([masters[:2], masters, shard, shard]) if deployment.topology == "cluster" else [first]
    lost = lost + [node for node in rng.sample(others, rng.randrange(min(len(others), 2))) if node not in lost]
    lost += rng.sample(deployment.sentinels, rng.choice([1, 2, 2, 2, 3])) if deployment.sentinels else []
    for server in lost:
        server.kill()
        hidden(server).parent.mkdir(parents=True, exist_ok=True)
        server.folder.rename(hidden(server))
    for servers in (deployment.nodes, deployment.sentinels, deployment.servers):
        servers[:] = [server for server in servers if server not in lost]
    nft("table ip cuts\ndelete table ip cuts")
    if rng.random() < 0.5:
        hosts = ", ".join(server.host for server in lost)
        nft(f"table ip cuts {{\n chain output {{\n type filter hook output priority 0\n ip daddr {{ {hosts} }} drop\n }}\n}}")
    return lost


def new_servers(deployment, count):
    servers = [Server(deployment.program, deployment.root, f"127.0.0.{31 + i}", 9201 + i) for i in range(count)]
    for server in servers:
        source = [] if deployment.history.server.startswith("redis-6") else [f"bind-source-addr {server.host}"]
        server.configure(["cluster-enabled yes", "cluster-node-timeout 1500", f"masterauth {PASSWORD}", 'save ""', *source])
        server.start()
    return servers


def writable(nodes, tag):
    return [node for node in nodes if node.call("SET", f"{{{tag}}}probe", 1, "PX", 1) == "OK"]


def is_served(deployment):
    masters = deployment.settle(2).masters
    return all(writable(masters[tag][:1], tag) for tag in TAGS)


def printed_recovery(output):
    """The arguments of the last `fix --gone` command in rcdoctor's output, or None."""
    commands = re.findall(r"^ *rcdoctor (fix .*--gone.*)", output, re.MULTILINE)
    return shlex.split(commands[-1]) if commands else None


def main(seed, _, servers, root, records, seconds, program, *__):
    history, root, records = events.draw(int(seed), "lost"), Path(root), Path(records)
    deployment = Deployment(history, (Path(servers) / history.server / "server").resolve(), root)
    rng, lost, verdicts, status = random.Random(f"{seed}/lost"), [], {}, None

    def log(text):
        with (records / "events.txt").open("a") as file:
            print(time.strftime("%H:%M:%S"), text, file=file)

    def run(*words):
        return doctor.transcribe(deployment, [program, *words], float(seconds), records / "fix.txt", " ".join(words))

    try:
        deployment.build()
        player = Player(deployment, log)
        player.play()
        lost = lose(deployment, rng)
        new = new_servers(deployment, rng.choice([0, 0, 1, 2]) * (history.topology == "cluster"))
        log(f"lost: {[server.port for server in lost]}; new: {[server.port for server in new]}")
        time.sleep(4)
        before = oracle.look(deployment, deployment.settle(3))
        (records / "before.txt").write_text(report.state(before, []))
        start, targets = time.monotonic(), [server.address for server in deployment.servers + new]
        for _ in range(2):
            if is_served(deployment):
                break
            words = printed_recovery(run("scan", *targets)[1]) or ["fix", *targets, "--apply"]
            if "--apply" not in words:
                # The scan has recommended a dry run, which prints the command that applies the plan.
                words = printed_recovery(run(*words)[1]) or words
            # What a person would type at the prompt.
            plan = run(*[word for word in words if word not in ("--apply", "--allow", "destructive")])[1]
            confirm = re.findall(r"add: +(--confirm \S+)", plan) if "destructive" in words else []
            status, _ = run(*words, "--yes", *" ".join(confirm).split())
            for server in new:
                if server not in deployment.nodes and len(server.call("CLUSTER", "NODES").splitlines()) > 1:
                    deployment.nodes.append(server)
        duration = time.monotonic() - start
        verdicts["not served"] = set() if is_served(deployment) else {"some slots"}
        after = oracle.look(deployment, deployment.settle(3))
        (records / "after.txt").write_text(report.state(after, []))
        kept = {name: entry for name, entry in player.written if (name, entry) in oracle.entries_of(before.copies)}
        verdicts["lost"] = oracle.names(set(kept.items()) - after.readable) - set(player.deleted)
        if int(seed) % 4 == 0:
            log("the lost servers return")
            nft("table ip cuts\ndelete table ip cuts")
            for server in lost:
                hidden(server).rename(server.folder)
                server.start()
            nodes = deployment.nodes + [server for server in lost if not server.sentinel]
            deadline = time.monotonic() + 45
            # Without a cluster or a surviving Sentinel, nothing can demote the old master.
            while history.topology == "cluster" or deployment.sentinels:
                time.sleep(4)
                verdicts["two masters"] = {tag for tag in TAGS if len(writable(nodes, tag)) > 1}
                if not verdicts["two masters"] or time.monotonic() > deadline:
                    break
    finally:
        for server in deployment.servers + lost:
            if server.log.exists():
                shutil.copy(server.log, records / f"{server.port}.log")
    print(json.dumps({"verdicts": {name: sorted(found) for name, found in verdicts.items() if found}, "status": status,
                      "before": before.faults, "after": after.faults, "fix seconds": duration, "says": True}))


if __name__ == "__main__":
    main(*sys.argv[1:])
