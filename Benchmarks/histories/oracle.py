"""Compares the datasets, the valid credentials and the settings before and after a repair."""

import contextlib
import hashlib
import shutil
import tempfile
from collections import namedtuple
from pathlib import Path

from servers import APP_PASSWORD, NEW_PASSWORD, PASSWORD, Error, Server, copy_into, data_files, pairs, wait_for

DAY = 86400
PENDING_EDIT = "slowlog-max-len 777"
LOGINS = [("default", "the password", PASSWORD), ("default", "the new password", NEW_PASSWORD),
          ("app", "its password", APP_PASSWORD), ("app", "the new password", NEW_PASSWORD)]
FIELDS = ["role", "master_port", "master_link_status", "master_replid", "master_replid2", "master_repl_offset",
          "second_repl_offset"]

# `keys` maps the name of each key or function library to its entry. `readable` has the pairs that clients can read.
Entry = namedtuple("Entry", "value days_to_live")
Copy = namedtuple("Copy", "name keys info")
State = namedtuple("State", "copies readable faults")


def name_of(key, database):
    return f"{key}@{database}" if database else key


def contents(server):
    """The entries of all databases and the libraries. An entry is None if the server does not serve its key."""
    entries = {}
    for database in [int(name[2:]) for name in server.info("keyspace")]:
        keys = server.pipeline([("SELECT", database), ("KEYS", "*")])[1]
        if isinstance(keys, Error):
            raise ConnectionError(keys)
        reads = [(command, key) for key in keys for command in ("GET", "TTL")]
        replies = server.pipeline([("READONLY",) if server.clustered else ("SELECT", database), *reads])[1:]
        for key, value, seconds in zip(keys, replies[::2], replies[1::2]):
            served = value is not None and not isinstance(value, Error) and isinstance(seconds, int)
            entries[name_of(key, database)] = Entry(value, round(seconds / DAY)) if served else None
    if server.info("server")["redis_version"].startswith("6."):
        return entries
    libraries = server.call("FUNCTION", "LIST", "WITHCODE")
    if isinstance(libraries, Error):
        raise ConnectionError(libraries)
    return entries | {f"{each['library_name']}()": Entry(each["library_code"], 0) for each in map(pairs, libraries)}


def load(deployment, path):
    """The keys of an RDB file or an AOF, as a scratch server loads them. None if it can't."""
    scratch = Server(deployment.program, deployment.root / "scratch", "127.0.0.1", 22000)
    try:
        is_aof = path.name in ("appendonly.aof", "appendonlydir")
        copy_into(scratch.folder, path) if is_aof else shutil.copy(path, scratch.folder / "dump.rdb")
        scratch.configure(['save ""', f"appendonly {'yes' if is_aof else 'no'}"])
        return contents(scratch) if scratch.start() else None
    finally:
        scratch.kill()
        shutil.rmtree(scratch.folder)


def file_keys(deployment, path):
    keys = load(deployment, path)
    if keys is None:
        raise RuntimeError(f"the scratch server can't load {path}")
    return keys


def patiently(read, server):
    """Sentinel drops all clients of a node whose role it changes, and a loading node replies with errors."""
    def attempt():
        with contextlib.suppress(ConnectionError):
            return server.answers() and [read(server)]

    return wait_for(attempt, f"{server.address} to answer")[0]


def memory_copy(deployment, node):
    keys, sizes, info = patiently(lambda _: (contents(node), node.info("keyspace"), node.info()), node)
    info = {name: value for name, value in info.items() if name in FIELDS}
    count = sum(int(size.split(",")[0].removeprefix("keys=")) for size in sizes.values())
    hidden = count - sum(not name.endswith("()") for name in keys)
    if hidden or None in keys.values():
        # A node serves no keys of slots that it doesn't own, and Redis 8.6 and later hide them. But all save them.
        dump, aside = node.folder / "dump.rdb", deployment.root / "aside.rdb"
        existed = dump.exists() and dump.rename(aside)
        wait_for(lambda: node.call("SAVE") == "OK", f"{node.address} to save")
        info["hidden"], keys = hidden, file_keys(deployment, dump)
        aside.rename(dump) if existed else dump.unlink()
    return Copy(f"{node.port} memory", keys, info)


def copies_of(deployment):
    copies = []
    for node in deployment.nodes:
        if node.state == "running":
            copies.append(memory_copy(deployment, node))
        elif node.state == "frozen":
            copies.append(node.copy_when_frozen._replace(name=f"{node.port} frozen"))
        else:
            copies += [Copy(f"{node.port} {path.name}", file_keys(deployment, path), {})
                       for path in data_files(node.folder)]
    return copies


def look(deployment, view):
    copies = copies_of(deployment)
    keys = {copy.name: copy.keys for copy in copies}
    readable = {(name, entry) for tag, masters in view.masters.items() for node in masters
                for name, entry in keys[f"{node.port} memory"].items() if name.startswith((f"{{{tag}}}", f"{tag}_"))}
    return State(copies, readable, sorted(view.faults))


def saved_copies(deployment, folder):
    """What the repair saved: AOFs of running nodes in its own directory, data files of stopped ones beside them."""
    paths = [(path, "appendonly.aof") for path in sorted(folder.glob("*.aof"))]
    for saved in sorted(path for node in deployment.nodes for path in node.folder.glob("rcdoctor-copy-*")):
        paths += [(saved / name, name) for name in ("dump.rdb", "appendonly.aof") if (saved / name).exists()]
        paths += [(saved / "aof", "appendonlydir")] if any((saved / "aof").iterdir()) else []
    copies = []
    for path, name in paths:
        with tempfile.TemporaryDirectory(dir=deployment.root) as aside:
            renamed = Path(aside) / name
            shutil.copytree(path, renamed) if path.is_dir() else shutil.copy(path, renamed)
            keys = load(deployment, renamed)
        copies.append(Copy(f"saved {path.relative_to(deployment.root)}", keys or {}, {"loads": keys is not None}))
    return copies


def entries_of(copies):
    return {pair for copy in copies for pair in copy.keys.items()}


def names(entries):
    return {name for name, _ in entries}


def judge_data(written, deleted, before, after, saved):
    held = entries_of(before.copies)
    # For each name, the newest acknowledged write that was still in a dataset.
    existing = set({name: entry for name, entry in written if (name, entry) in held and name not in deleted}.items())
    gone = existing - entries_of(after.copies)
    back = (set(deleted) & names(after.readable)) - names(before.readable)
    # A deletion is a write too: if no dataset reflected it when the repair began, it was already lost.
    known = {key for key in back if any(deleted[key] in copy.keys and key not in copy.keys for copy in before.copies)}
    return {
        "lost": names(gone - entries_of(saved)),
        "saved only": names(gone & entries_of(saved)),
        "altered": names(after.readable - held - set(written)) & names(written),
        "resurrected": known,
        "deletion already lost": back - known,
        "stranded": set() if after.faults else names(existing - gone - after.readable),
    }


def logins(node):
    """Who can authenticate and write. Uses ACL LIST, since a failed AUTH leaves traces."""
    users = {words[1]: words for words in map(str.split, node.call("ACL", "LIST"))}
    users = {user: words for user, words in users.items() if "on" in words}
    found = {f"{user} without a password" for user, words in users.items() if "nopass" in words}
    for user, label, password in LOGINS:
        if {"nopass", "#" + hashlib.sha256(password.encode()).hexdigest()} & set(users.get(user, [])):
            found.add(f"{user} with {label}")
    return found | {f"{user} writes" for user, words in users.items() if "+@all" in words and "-set" not in words}


def logins_of(deployment):
    return {node: patiently(logins, node) for node in deployment.nodes if node.state == "running"}


def judge_access(before, after, masters):
    """`before` and `after` map nodes to credentials. A replica without a password may get that of the masters."""
    anybody, widened, locked = "default without a password", set(), set()
    for node, now in after.items():
        gone = before[node] - now
        if anybody in gone and node not in masters and not any(anybody in before[master] for master in masters):
            gone = {login for login in gone if not login.startswith("default with")}
        widened |= {f"{node.port} {login}" for login in now - before[node]}
        locked |= {f"{node.port} {login}" for login in gone}
    return {"access widened": widened, "locked out": locked}


def holds_writes(node):
    try:
        node.pipeline([("PUBLISH", "probe", "")], timeout=1)
    except TimeoutError:
        return True
    return False


def setup_of(server):
    if server.sentinel:
        report = pairs(server.call("SENTINEL", "MASTER", "main"))
        lines = sorted(line for line in server.config.read_text().splitlines() if line.startswith("sentinel auth-"))
        return {name: report[name] for name in ("port", "quorum", "down-after-milliseconds", "failover-timeout",
                                                "parallel-syncs")} | {"login": lines}
    text = server.config.read_text()
    setup = pairs(server.call("CONFIG", "GET", "*"))
    setup |= {"users": server.call("ACL", "LIST"), "master": server.info().get("master_port"), "config file": text,
              "pending edit": PENDING_EDIT in text, "pause": server.paused and holds_writes(server)}
    if server.clustered:
        rows = [line.split() for line in server.call("CLUSTER", "NODES").splitlines()]
        setup["members and slots"] = sorted((row[0], row[8:] if "myself" in row[2] else []) for row in rows)
    return setup


def snapshot(deployment, copies):
    """All that a repair could change, under names such as "9001 maxmemory"."""
    facts = {f"{copy.name} contents": copy.keys for copy in copies}
    for server in deployment.servers:
        facts[f"{server.port} process"] = server.state != "stopped" and (server.state, server.pidfile.read_text())
        if server.state == "running":
            facts |= {f"{server.port} {name}": value for name, value in patiently(setup_of, server).items()}
    return facts


def changes(before, after):
    return {name for name in before.keys() & after.keys() if before[name] != after[name]}
