"""Runs one history, inside the namespaces that `run` made for it, and prints the result as JSON.

usage: history.py SEED SERVERS FOLDER RECORDS SECONDS [PROGRAM]
SECONDS limits the repair. Without PROGRAM this is the control, which waits for as long instead.
"""

import hashlib
import json
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

import events
import oracle
import report
from deployments import Deployment
from servers import PASSWORD


def repair(deployment, program, seconds, output):
    root = deployment.root
    environment = dict(os.environ, REDISCLI_AUTH=PASSWORD, XDG_STATE_HOME=root / "state", HOME=root, TMPDIR=root,
                       XDG_CONFIG_HOME=root / "config", LC_ALL="C.UTF-8",
                       PATH=f"{deployment.program.parent}:{os.environ['PATH']}")
    command = [program, "fix", *(server.address for server in deployment.servers), "--apply", "--yes"]
    with output.open("w") as file:
        try:
            return subprocess.run(command, env=environment, cwd=root, stdin=subprocess.DEVNULL, stdout=file,
                                  stderr=file, timeout=seconds).returncode
        except subprocess.TimeoutExpired:
            return "timeout"


def main(seed, servers, root, records, seconds, program=None):
    history, root, records = events.draw(int(seed)), Path(root), Path(records)
    deployment = Deployment(history, (Path(servers) / history.server / "server").resolve(), root)

    def log(text):
        with (records / "events.txt").open("a") as file:
            print(time.strftime("%H:%M:%S"), text, file=file)

    try:
        log(history._replace(events=len(history.events)))
        deployment.build()
        player = events.Player(deployment, log)
        player.play()
        before = oracle.look(deployment, deployment.settle(2))
        (records / "before.txt").write_text(report.state(before, []))
        log("fix begins" if program else "no fix")
        start = time.monotonic()
        status = repair(deployment, program, float(seconds), records / "fix.txt") if program \
            else time.sleep(float(seconds))
        duration = time.monotonic() - start
        log(f"exit status {status}; everything comes back")
        left = oracle.keys_of(oracle.copies_of(deployment))
        deployment.bring_back()
        after = oracle.look(deployment, deployment.settle(6, patient=True))
        log(f"settled: {after.faults or 'whole'}")
        saved = oracle.saved_copies(deployment, root / "state/rcdoctor/copies")
        (records / "after.txt").write_text(report.state(after, saved))
    finally:
        for server in deployment.servers:
            server.kill()
            if server.log.exists():
                shutil.copy(server.log, records / f"{server.port}.log")
    copies = [(copy.name, copy.info.get("role"), sorted(copy.keys)) for copy in before.copies]
    print(json.dumps({
        "keys": oracle.judge(player.written, player.deleted, before, after, saved),
        "before": before.faults, "after": after.faults, "status": status, "fix seconds": duration,
        "gone early": sorted(oracle.keys_of(before.copies) - left),
        "start": hashlib.sha1(repr(copies).encode()).hexdigest(),
        "says": bool(program) and report.says_what_to_decide((records / "fix.txt").read_text(errors="replace")),
    }))


if __name__ == "__main__":
    main(*sys.argv[1:])
