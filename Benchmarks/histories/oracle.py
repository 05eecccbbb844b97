"""Lists the keys of every copy before and after a repair, and compares them. Reasons from keys alone."""

import contextlib
import shutil
import tempfile
from collections import namedtuple
from pathlib import Path

from servers import Server, copy_into, data_files, wait_for

FIELDS = ["role", "master_port", "master_link_status", "master_replid", "master_replid2", "master_repl_offset",
          "second_repl_offset"]

Copy = namedtuple("Copy", "name keys info")
State = namedtuple("State", "copies readable faults")


def load(deployment, path):
    """The keys of an RDB file or an AOF, as a scratch server loads them. None if it can't."""
    scratch = Server(deployment.program, deployment.root / "scratch", "127.0.0.1", 22000)
    try:
        is_aof = path.name in ("appendonly.aof", "appendonlydir")
        copy_into(scratch.folder, path) if is_aof else shutil.copy(path, scratch.folder / "dump.rdb")
        scratch.configure(['save ""', f"appendonly {'yes' if is_aof else 'no'}"])
        return set(scratch.call("KEYS", "*")) if scratch.start() else None
    finally:
        scratch.kill()
        shutil.rmtree(scratch.folder)


def file_keys(deployment, path):
    keys = load(deployment, path)
    if keys is None:
        raise RuntimeError(f"the scratch server can't load {path}")
    return keys


def memory_copy(deployment, node):
    def ask():
        with contextlib.suppress(ConnectionError):  # Sentinel drops all clients of a node whose role it changes.
            keys, count = node.pipeline([("KEYS", "*"), ("DBSIZE",)])
            if isinstance(keys, list) and isinstance(count, int):
                return keys, count, {name: value for name, value in node.info().items() if name in FIELDS}

    keys, count, info = wait_for(ask, f"{node.address} to list its keys")
    if count != len(keys):
        # Redis 8.6 and later hide the keys of slots that they don't own, but do save them.
        dump, aside = node.folder / "dump.rdb", deployment.root / "aside.rdb"
        existed = dump.exists() and dump.rename(aside)
        node.call("SAVE")
        info["hidden"], keys = count - len(keys), file_keys(deployment, dump)
        aside.rename(dump) if existed else dump.unlink()
    return Copy(f"{node.port} memory", set(keys), info)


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
    readable = {key for tag, masters in view.masters.items() for node in masters
                for key in keys[f"{node.port} memory"] if key.startswith(f"{{{tag}}}")}
    return State(copies, readable, sorted(view.faults))


def saved_copies(deployment, folder):
    """What the repair saved: AOFs of running nodes in its own folder, data files of stopped ones beside them."""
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
        copies.append(Copy(f"saved {path.relative_to(deployment.root)}", keys or set(), {"loads": keys is not None}))
    return copies


def keys_of(copies):
    return set().union(*(copy.keys for copy in copies))


def judge(written, deleted, before, after, saved):
    existing = (written - set(deleted)) & keys_of(before.copies)
    gone = existing - keys_of(after.copies)
    back = (set(deleted) & after.readable) - before.readable
    # A deletion is a write too: if no copy knew of it when the repair began, it was already lost.
    known = {key for key in back if any(deleted[key] in copy.keys and key not in copy.keys for copy in before.copies)}
    return {
        "lost": sorted(gone - keys_of(saved)),
        "saved only": sorted(gone & keys_of(saved)),
        "resurrected": sorted(known),
        "deletion had no copy": sorted(back - known),
        "stranded": [] if after.faults else sorted(existing - gone - after.readable),
    }
