"""Runs a script that plays one history or one case of the sweep, in namespaces of its own."""

import json
import os
import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
BUILD = HERE.parent.parent / ".build"
interrupted = threading.Event()


def stop_on_signals():
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: interrupted.set())


def play(script, selection, records, seconds, *rest):
    """Returns the JSON that `SCRIPT SELECTION… DIR RECORDS SECONDS REST…` prints. DIR is a temporary directory.

    When the first process of a PID namespace exits, the kernel kills the others, frozen ones and daemons too."""
    if interrupted.is_set():
        return {"error": "interrupted"}
    records.mkdir(parents=True)
    # The scripts import scripts/servers.py.
    environment = dict(os.environ, PYTHONPATH=str(HERE.parent.parent / "scripts"))
    with tempfile.TemporaryDirectory(prefix="history-", ignore_cleanup_errors=True) as root:
        command = ["unshare", *["--map-root-user"] * (os.geteuid() != 0), "--net", "--pid", "--mount-proc",
                   "--kill-child", "sh", "-c", '"$@"; exit $?', "sh",  # The shell reaps the daemons.
                   sys.executable, "-B", HERE / script, *selection, root, records, seconds, *rest]
        process = subprocess.Popen(list(map(str, command)), stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                                   env=environment, start_new_session=True)
        deadline = time.monotonic() + 2 * seconds + 900
        while True:
            try:
                output, errors = process.communicate(timeout=1)
                break
            except subprocess.TimeoutExpired:
                if interrupted.is_set() or time.monotonic() > deadline:
                    process.kill()
    if process.returncode == 0:
        return json.loads(output)
    (records / "error.txt").write_text(errors)
    return {"error": (errors.strip().splitlines() or ["killed"])[-1]}
