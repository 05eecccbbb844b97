"""A cluster, plain replication, or replication with Sentinel: how it is built, and how it looks to a client."""

import binascii
import signal
import subprocess
import time
from collections import namedtuple

from servers import APP_PASSWORD, PASSWORD, Server, form_cluster, pairs, wait_for

TAGS = ["b", "f", "c", "g", "a", "d"]  # Hash tags, two for each of three masters.

# `masters` maps each tag to the nodes at which clients read its keys, the owner first. No `faults` means healthy.
View = namedtuple("View", "masters faults details")


def slot(tag):
    return binascii.crc_hqx(tag.encode(), 0) % 16384


def covers(ranges, number):
    bounds = [text.split("-") for text in ranges if not text.startswith("[")]
    return any(int(bound[0]) <= number <= int(bound[-1]) for bound in bounds)


def nft(script, prefix=()):
    subprocess.run([*prefix, "nft", "-f", "-"], input=script, text=True, check=True)


def sentinel_id(sentinel):
    return sentinel.address.encode().hex().zfill(40)


class Deployment:
    timeout_ms = 1500
    cluster_settings = []
    master_count = 3
    spare_count = 0  # The last nodes of a cluster are left unconnected.

    def __init__(self, history, program, root):
        self.history, self.program, self.root, self.topology = history, program, root, history.topology
        self.nodes, self.sentinels = self.create_servers()
        self.servers = self.nodes + self.sentinels
        self.configured_master = self.nodes[0]  # Where clients of plain replication connect.
        self.promoted = None  # An operator has sent the clients here, overriding the Sentinels.

    def create_servers(self):
        # An address for each server, so that a firewall rule can tell who connects.
        nodes = [Server(self.program, self.root, f"127.0.0.{11 + i}", 9001 + i) for i in range(self.history.nodes)]
        sentinels = [Server(self.program, self.root, f"127.0.0.{21 + i}", 9101 + i, sentinel=True)
                     for i in range(3 if self.topology == "sentinel" else 0)]
        return nodes, sentinels

    def build(self):
        history, first = self.history, self.nodes[0]
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        for server in self.servers:
            lines = [] if history.server.startswith("redis-6") else [f"bind-source-addr {server.host}"]
            if not server.sentinel:
                # The latency histograms grow with each new command, so a mere scan would evict keys.
                lines += ["latency-tracking no"] if lines else []
                lines += [f"masterauth {PASSWORD}", "repl-diskless-sync-delay 0", "repl-ping-replica-period 1",
                          "maxmemory 64mb", f"maxmemory-policy {history.policy}",
                          "save 3600 1" if history.persistence == "rdb" else 'save ""',
                          f"appendonly {'yes' if history.persistence == 'aof' else 'no'}"]
                lines += [] if history.server.startswith("redis-6") else ["shutdown-timeout 1"]
                lines += [] if history.mix == "accidents" else [f"user app on >{APP_PASSWORD} ~* +@all"]
            if server.sentinel:
                lines += [f"sentinel myid {sentinel_id(server)}", f"sentinel monitor main {first.host} {first.port} 2",
                          f"sentinel auth-pass main {PASSWORD}", "sentinel failover-timeout main 4000",
                          f"sentinel down-after-milliseconds main {self.timeout_ms}"]
                lines += [f"sentinel known-replica main {node.host} {node.port}" for node in self.nodes[1:]]
                lines += [f"sentinel known-sentinel main {other.host} {other.port} {sentinel_id(other)}"
                          for other in self.sentinels if other is not server]
            elif self.topology == "cluster":
                lines += ["cluster-enabled yes", f"cluster-node-timeout {self.timeout_ms}",
                          f"cluster-replica-no-failover {'no' if history.automatic_failover else 'yes'}"]
                lines += self.cluster_settings
            elif server is not first:
                lines += [f"replicaof {first.host} {first.port}"]
            server.configure(lines)
            if not server.start():
                raise RuntimeError(f"{server.address} did not start")
        if self.topology == "cluster":
            form_cluster(self.nodes[:len(self.nodes) - self.spare_count], self.master_count)
        wait_for(lambda: self.spare_count or not self.view().faults, "a healthy deployment")

    def cut(self, server, others):
        hosts = "{ " + ", ".join(other.host for other in others) + " }"
        nft(f"""table ip cuts {{
            chain output {{
                type filter hook output priority 0
                tcp flags & rst == rst accept
                ip saddr {server.host} ip daddr {hosts} meta l4proto tcp reject with tcp reset
                ip saddr {hosts} ip daddr {server.host} meta l4proto tcp reject with tcp reset
            }}
        }}""")

    def bring_back(self):
        nft("table ip cuts\ndelete table ip cuts")
        for server in self.servers:
            if server.state == "frozen":
                server.signal(signal.SIGCONT, "running")
        for server in self.servers:
            if server.state == "stopped":
                server.start()

    def view(self):
        faults, infos = set(), {}
        for node in self.nodes:
            if node.state == "running" and node.answers():
                infos[node] = node.info()
            else:
                faults.add("a node is down")
        masters = [node for node, info in infos.items() if info["role"] == "master"]
        for node, info in infos.items():
            if info.get("master_link_status", "up") != "up":
                wrong = node.call("CONFIG", "GET", "masterauth")[1] == "outdated"
                faults.add("a replica can't authenticate" if wrong else "a replica's link is down")
        sources = {node: f"{info['master_host']}:{info['master_port']}" for node, info in infos.items()
                   if node not in masters}
        details = [(node.address, sources.get(node), info.get("master_link_status")) for node, info in infos.items()]
        if self.topology == "cluster":
            return View(self.cluster_masters(infos, faults, details), faults, details)
        if len(masters) != 1:
            faults.add("several masters" if masters else "no master")
        if self.sentinels:
            running = [sentinel for sentinel in self.sentinels if sentinel.state == "running"]
            if running != self.sentinels:
                faults.add("a Sentinel is down")
            reports = [pairs(sentinel.call("SENTINEL", "MASTER", "main")) for sentinel in running]
            reports.sort(key=lambda report: -int(report["config-epoch"]))
            announced = [(f"{report['ip']}:{report['port']}", report["flags"]) for report in reports]
            address = announced[0][0] if announced else None
            details += announced
            promoted = [node for node in masters if node is self.promoted]
            masters = [node for node in masters if node.address == address]
            if not masters or set(announced) != {(address, "master")}:
                faults.add("the Sentinels do not agree on a working master")
            if address and any(source != address for source in sources.values()):
                faults.add("a replica replicates from another master")
            masters = promoted or masters
        elif self.configured_master in masters:
            masters = [self.configured_master]
        return View({tag: masters for tag in TAGS}, faults, details)

    def cluster_masters(self, nodes, faults, details):
        own, layouts = {}, set()
        for node in nodes:
            text, state = node.pipeline([("CLUSTER", "NODES"), ("CLUSTER", "INFO")])
            rows = sorted(line.split() for line in text.splitlines())
            own[node] = next(row for row in rows if "myself" in row[2])
            layouts.add(str([(row[0], row[3], [part for part in row[8:] if part[0] != "["]) for row in rows]))
            details.append(("cluster_state:ok" in state, [row[2] for row in rows]))
            if "cluster_state:ok" not in state or "cluster_slots_ok:16384" not in state:
                faults.add("slots are not served")
            if "[" in text:
                faults.add("a slot is open")
            if len(rows) != len(self.nodes) or any(flag in text for flag in ("fail?", ",fail", "handshake", "noaddr")):
                faults.add("a member is missing or marked as failed")
        if len(layouts) > 1:
            faults.add("the nodes disagree")
        masters = {}
        for tag in TAGS:
            owners = sorted((node for node in own if covers(own[node][8:], slot(tag))), key=lambda n: -int(own[n][6]))
            importing = [node for node in own if any(part.startswith(f"[{slot(tag)}-<") for part in own[node][8:])]
            masters[tag] = owners[:1] + importing if owners else []
        return masters

    def settle(self, quiet, patient=False):
        """Waits until the deployment is healthy, or has not changed for `quiet` seconds."""
        start = changed = time.monotonic()
        last = None
        while True:
            time.sleep(0.4)
            try:
                view = self.view()
            except (OSError, KeyError, TypeError, StopIteration):  # A node is loading, or has dropped its clients.
                if time.monotonic() - start > 60:
                    raise
                continue
            now = time.monotonic()
            if view != last:
                last, changed = view, now
            # Sentinel corrects roles only after its next INFO, up to 10 s later, and a further delay of 8 s.
            slow = patient and self.sentinels and view.faults - {"a replica can't authenticate"}
            if now - changed >= (0.4 if not view.faults else 22 if slow else quiet) or now - start > 60:
                return view
