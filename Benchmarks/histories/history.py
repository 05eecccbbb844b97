"""Runs one history, inside the namespaces that `run` made for it, and prints the result as JSON.

usage: history.py SEED EVENTS SERVERS DIR RECORDS SECONDS [BINARY [advice]]
SECONDS limits the repair. Without BINARY this is the control, which waits for as long instead.
"""

import hashlib
import json
import shutil
import sys
import time
from pathlib import Path

import doctor
import events
import oracle
import report
from deployments import Deployment
from player import Player


def main(seed, mix, servers, root, records, seconds, program=None, advice=None):
    history, root, records = events.draw(int(seed), mix), Path(root), Path(records)
    deployment = Deployment(history, (Path(servers) / history.server / "server").resolve(), root)

    def log(text):
        with (records / "events.txt").open("a") as file:
            print(time.strftime("%H:%M:%S"), text, file=file)

    def fix(name):
        log(f"{name} begins" if program else "no fix")
        status = doctor.fix(deployment, program, float(seconds), records / f"{name}.txt") if program \
            else time.sleep(float(seconds))
        log(f"exit status {status}")
        return status

    def snapshot():
        return oracle.snapshot(deployment, oracle.copies_of(deployment))

    try:
        log(history._replace(events=len(history.events)))
        deployment.build()
        player = Player(deployment, log)
        player.play()
        view = deployment.settle(2)
        before = oracle.look(deployment, view)
        untouched = oracle.snapshot(deployment, before.copies)
        (records / "before.txt").write_text(report.state(before, []))
        start = time.monotonic()
        status = fix("fix")
        duration = time.monotonic() - start
        first_view, left = deployment.settle(0), oracle.copies_of(deployment)
        repaired = oracle.snapshot(deployment, left)
        changed = oracle.changes(untouched, repaired)
        verdicts = {"choice changed": changed if history.mix == "choices" else changed & player.chosen}
        if status != "timeout":
            second_view, settled = deployment.settle(3, patient=True), snapshot()
            second_status = fix("second-fix")
            verdicts["second fix changed"] = oracle.changes(settled, snapshot())
            # The status may differ if the deployment has changed by itself since the first fix.
            if second_status != status and second_view == first_view and settled == repaired:
                verdicts["second status"] = {f"{status} then {second_status}"}
        if advice:
            latest = records / ("fix.txt" if status == "timeout" else "second-fix.txt")
            log(f"ran {doctor.follow_advice(deployment, latest, records / 'advice.txt')} printed commands")
        log("everything comes back")
        deployment.bring_back()
        after = oracle.look(deployment, deployment.settle(6, patient=True))
        log(f"settled: {after.faults or 'healthy'}")
        saved = oracle.saved_copies(deployment, root / "state/rcdoctor/copies")
        (records / "after.txt").write_text(report.state(after, saved))
        masters = {node for nodes in view.masters.values() for node in nodes[:1]}
        verdicts |= oracle.judge_access(player.logins, oracle.logins_of(deployment), masters)
        verdicts |= oracle.judge_data(player.written, player.deleted, before, after, saved)
    finally:
        for server in deployment.servers:
            server.kill()
            if server.log.exists():
                shutil.copy(server.log, records / f"{server.port}.log")
    copies = [(copy.name, copy.info.get("role"), sorted(copy.keys.items())) for copy in before.copies]
    print(json.dumps({
        "verdicts": {name: sorted(found) for name, found in verdicts.items() if found},
        "before": before.faults, "after": after.faults, "status": status, "fix seconds": duration,
        "lost early": sorted(oracle.names(oracle.entries_of(before.copies) - oracle.entries_of(left))),
        "start": hashlib.sha1(repr(copies).encode()).hexdigest(),
        "says": bool(program) and report.says_what_to_decide((records / "fix.txt").read_text(errors="replace")),
    }))


if __name__ == "__main__":
    main(*sys.argv[1:])
