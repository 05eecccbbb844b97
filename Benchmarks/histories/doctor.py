"""Runs `rcdoctor fix`, and the commands that it prints."""

import os
import re
import subprocess
import time

from servers import NEW_PASSWORD, PASSWORD

# Any other word in capitals is taken for a placeholder.
KEYWORDS = set("""
    ABORT ACL ADDSLOTS ADDSLOTSRANGE ASKING ASYNC BGREWRITEAOF BGSAVE BUMPEPOCH CANCEL CKQUORUM CLIENT CLUSTER CONFIG
    COORDINATED COUNTKEYSINSLOT DBSIZE DEL DELSLOTS DELSLOTSRANGE DELUSER FAILOVER FLUSH FLUSHALL FLUSHCONFIG FLUSHDB
    FLUSHSLOTS FORCE FORGET FUNCTION GET GETKEYSINSLOT GETUSER HARD IMPORTING INFO KEYS KILL LATENCY LATEST LINKS LIST
    LOAD LOG MEET MEMORY MIGRATE MIGRATING MIGRATION MONITOR NO NODE NODES NOSAVE ONE PAUSE PING PURGE REDISCLI_AUTH
    REMOVE REPLACE REPLICAOF REPLICATE RESET RESETSTAT REWRITE ROLE SAVE SAVECONFIG SCRIPT SENTINEL SET SETSLOT
    SETUSER SHUTDOWN SLAVEOF SLOWLOG SOFT STABLE TAKEOVER TYPE UNPAUSE WRITE
""".split())


def run(deployment, command, seconds, output, answers="", errors=subprocess.STDOUT):
    root = deployment.root
    environment = dict(os.environ, REDISCLI_AUTH=PASSWORD, XDG_STATE_HOME=root / "state", HOME=root, TMPDIR=root,
                       XDG_CONFIG_HOME=root / "config", LC_ALL="C.UTF-8",
                       PATH=f"{root}/bin:{deployment.program.parent}:{os.environ['PATH']}")
    try:
        return subprocess.run(command, env=environment, cwd=root, input=answers.encode(), stdout=output, stderr=errors,
                              timeout=seconds).returncode
    except subprocess.TimeoutExpired:
        return "timeout"


def transcribe(deployment, command, seconds, path, title):
    """Runs the command, and appends its output to a file. Returns the exit status and the output."""
    with path.open("a+", errors="replace") as file:
        print(time.strftime("%H:%M:%S"), "$", title, file=file, flush=True)
        start = file.tell()
        status = run(deployment, command, seconds, file)
        file.seek(start)
        output = file.read()
        print(f"exit status {status}\n", file=file)
    return status, output


def next_step(output, subcommands="scan|fix"):
    """The text of the last next step, and its command if that is one of the subcommands. Either may be empty."""
    steps = re.findall(r"^Next step: (.*(?:\n +.*)*)", output, re.MULTILINE) or [""]
    commands = re.findall(rf"^ {{4,}}(rcdoctor (?:{subcommands})\b.*)", steps[-1], re.MULTILINE) or [""]
    return " ".join(steps[-1].split()), commands[-1]


def new_password_file(deployment):
    secret = deployment.root / "new-password"
    secret.write_text(NEW_PASSWORD)
    secret.chmod(0o600)
    return secret


def targets(deployment):
    arguments = [server.address for server in deployment.servers]
    secret = new_password_file(deployment)
    for server in deployment.servers:
        arguments += ["--node-password", f"{server.address}={secret}"] * (server.password == NEW_PASSWORD)
    return arguments


def fix(deployment, program, seconds, path):
    with path.open("w") as file:
        return run(deployment, [program, "fix", *targets(deployment), "--apply", "--yes"], seconds, file)


def printed_commands(text):
    """Each line, once, that is a redis-cli command for a server or a loop of them, and whether it is ready to run."""
    lines = [line.split("   ")[0] for line in map(str.strip, re.sub(r" *\\\n *", " ", text).splitlines())]
    return {line: set(re.findall(r"\b[A-Z][A-Z0-9_]+\b|<[\w .-]+>|…", line)) <= KEYWORDS for line in lines
            if re.match(r"(for .+; do )?redis-cli .*(-u |-h |\d:\d)", line)}


def follow_advice(deployment, source, path):
    """Runs the commands in the printed order, and answers their questions with yes. Returns how many it ran."""
    commands = printed_commands(source.read_text(errors="replace"))
    with path.open("w") as file:
        for command, ready in commands.items():
            print("$" if ready else "has a placeholder:", command, file=file, flush=True)
            if ready:
                run(deployment, ["timeout", "30", "sh", "-c", command], 40, file, "yes\n" * 10)
    return sum(commands.values())
