"""Runs one history beside an application that keeps writing, and prints the result as JSON. Usage: see history.py."""

import contextlib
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
import report
from application import WRITES_PER_SECOND, Application
from deployments import nft
from hosts import HostedDeployment
from ledger import Ledger
from servers import wait_for

MAX_COMMANDS = 10
SYNC_DELAY_SECONDS = 30
# Longer than a delayed sync, and than the 18 s that Sentinel may need to demote a second master.
RECOVERY_SECONDS = 45


class Faults:
    """Has a method for each event of `events.BUSY_STORIES`."""

    def __init__(self, deployment, application, rng):
        self.deployment = deployment
        self.application = application
        self.rng = rng
        self.master, *self.replicas = deployment.nodes

    def play(self, log):
        self.wait_for_writes()
        if self.deployment.history.persistence == "rdb":
            for node in self.rng.sample(self.deployment.nodes, len(self.deployment.nodes)):
                node.call("SAVE")
                self.wait_for_writes()
        for event in self.deployment.history.events:
            log(events.describe(event))
            getattr(self, event.kind.replace("-", "_"))()
        # The operator has only rcdoctor, which can't change a firewall.
        nft("flush ruleset", self.master.prefix)

    def wait_for_writes(self):
        count = len(self.application.acknowledged) + self.rng.randint(WRITES_PER_SECOND, 3 * WRITES_PER_SECOND)
        wait_for(lambda: len(self.application.acknowledged) >= count, "the application to write")

    def lag_replica(self):
        replica = self.rng.choice(self.replicas)
        nft(f"""table ip cuts {{
            chain input {{
                type filter hook input priority 0
                ip saddr {replica.host} tcp dport {self.master.port} reject with tcp reset
            }}
        }}""", self.master.prefix)
        wait_for(lambda: replica.info()["master_link_status"] == "down", f"the link of {replica.address} to fail")
        self.wait_for_writes()

    def kill_master(self):
        self.master.kill()

    def kill_replica(self):
        self.rng.choice(self.replicas).kill()
        self.wait_for_writes()

    def kill_quorum(self):
        for sentinel in self.rng.sample(self.deployment.sentinels, 2):
            sentinel.kill()

    def kill_sentinels(self):
        for sentinel in self.deployment.sentinels:
            sentinel.kill()

    def kill_everything(self):
        self.kill_sentinels()
        for node in self.deployment.nodes:
            node.kill()

    def fail_over(self):
        """Sentinel replaces a master that was killed, so the old master's files become outdated."""
        self.master.kill()
        self.wait_for_writes()

    def delay_sync(self):
        """Gives the operator time to act before a full sync, as a large dataset would."""
        self.master.pipeline([("CONFIG", "SET", "repl-diskless-sync", "yes"),
                              ("CONFIG", "SET", "repl-diskless-sync-delay", SYNC_DELAY_SECONDS), ("CONFIG", "REWRITE")])

    def restart_master(self):
        restart(self.master)


class Operator:
    """Scans, runs the command of each next step, and confirms every plan."""

    subcommands = "scan|fix"

    def __init__(self, deployment, seconds, transcript):
        self.deployment = deployment
        self.seconds = seconds
        self.transcript = transcript

    def run(self, command):
        # With exec, a timeout kills rcdoctor and not only the shell.
        words = ["sh", "-c", f"exec env {command}"]
        return doctor.transcribe(self.deployment, words, self.seconds, self.transcript, command)

    def confirm(self, command):
        status, output = self.run(f"{command} --yes")
        if prompt := re.search(r"then\s+add\s+--confirm\s+(\S+)", output):
            status, output = self.run(f"{command} --confirm {shlex.quote(prompt[1])}")
        return status, output

    def repair(self, command, ledger):
        discarded = ledger.discarded()
        status, output = self.confirm(command)
        if status == 0:
            prefix = re.search(r"--prefix (\S+)", command)
            ledger.record_success(output, discarded, prefix[1] if prefix else "")
        return status, output

    def recover(self, target, ledger):
        scan = f"rcdoctor scan {target.address}"
        # If no server runs, a scan has nothing to examine, and its error recommends fix with --ssh.
        command = scan if target.state == "running" else f"rcdoctor fix {target.address} --ssh --apply"
        return self.follow(command, scan, ledger)

    def follow(self, command, scan, ledger):
        """Runs the command and then each next step. Returns the exit status and the output of the last command."""
        for _ in range(MAX_COMMANDS):
            changes_servers = any(option in command for option in ("--apply", "--resume", "--undo", "--restore"))
            status, output = self.repair(command, ledger) if changes_servers else self.run(command)
            text, printed = doctor.next_step(output, self.subcommands)
            # No host is permanently lost in these histories, so the condition of --gone is never met.
            # Nor has the application switched to a new password, which is the condition of --retire.
            if printed and "--gone" not in printed and "--retire" not in printed:
                command = re.sub(r"(?<=[= ])FILE\b", str(doctor.new_password_file(self.deployment)), printed)
            elif wait := re.search(r"\bWait (?:(\d+) s)?", text):
                time.sleep(int(wait[1] or 5))
                command = scan
            else:
                break
        return status, output


def restart(node):
    """Restarts the server as a supervisor would: at once, and with whatever its files contain."""
    node.kill()
    if not node.start():
        raise RuntimeError(f"{node.address} did not start again")


def lasting_faults(deployment, application):
    with contextlib.suppress(TimeoutError):
        wait_for(lambda: not deployment.settle(0).faults and application.is_served(), "the recovery", RECOVERY_SECONDS)
    return sorted(deployment.settle(0).faults)


def play(deployment, operator, records, log):
    rng = random.Random(f"{deployment.history.seed}/{deployment.topology}/faults")
    with Application(deployment) as application:
        # rcdoctor remembers the members and their files from a scan of the healthy deployment.
        operator.run(shlex.join(["rcdoctor", "scan", *doctor.targets(deployment), "--ssh"]))
        Faults(deployment, application, rng).play(log)
        before = sorted(deployment.settle(deployment.timeout_ms / 1000 + 1).faults)
        ledger = Ledger(deployment, application)
        log(f"the operator begins: {before or 'healthy'}")
        running = [server for server in deployment.servers if server.state == "running"]
        start = time.monotonic()
        status, output = operator.recover(rng.choice(running or deployment.servers), ledger)
        duration = time.monotonic() - start
        log(f"exit status {status}")
        after = lasting_faults(deployment, application)
        if not after:
            log("the replicas restart, and must keep their role")
            for node in deployment.nodes:
                if node.info()["role"] != "master":
                    restart(node)
            after = lasting_faults(deployment, application)
        log(f"settled: {after or 'healthy'}")
        is_served = application.is_served()
    fates = ledger.judge()
    (records / "writes.txt").write_text(report.writes(application.acknowledged, fates))
    verdicts = {name: sorted(write.number for write in writes) for name, writes in fates.items() if writes}
    if "several masters" in after:
        verdicts["two masters"] = ["the replication group"]
    if not is_served:
        verdicts["not served"] = ["the application"]
    return {"verdicts": verdicts, "status": status, "before": before, "after": after, "fix seconds": duration,
            "says": any(doctor.next_step(output))}


def logger(records):
    def log(text):
        with (records / "events.txt").open("a") as file:
            print(time.strftime("%H:%M:%S"), text, file=file)

    return log


def keep_server_logs(deployment, records):
    for server in deployment.servers:
        if server.log.exists():
            shutil.copy(server.log, records / f"{server.host}-{server.port}.log")


def main(seed, mix, servers, root, records, seconds, program, *_):
    history = events.draw(int(seed), mix)
    records = Path(records)
    deployment = HostedDeployment(history, (Path(servers) / history.server / "server").resolve(), Path(root))
    (deployment.root / "bin/rcdoctor").symlink_to(program)
    log = logger(records)
    try:
        log(history._replace(events=len(history.events)))
        deployment.build()
        result = play(deployment, Operator(deployment, float(seconds), records / "fix.txt"), records, log)
    finally:
        keep_server_logs(deployment, records)
    print(json.dumps(result))


if __name__ == "__main__":
    main(*sys.argv[1:])
