"""The oracle for an application that keeps writing: finds out what became of each acknowledged write."""

from collections import namedtuple
from pathlib import Path

import oracle
from deployments import TAGS
from servers import data_files

# The output of a repair that exited with 0, the writes that it had to keep, and those that were unreadable afterwards.
# `prefix` is that of `--restore --prefix`, which promises the values only under other names.
Success = namedtuple("Success", "output at_stake unreadable prefix")


def missing(writes, datasets, prefix=""):
    """The writes for which no dataset has the value, or a later value of the same key, with or without the prefix."""
    return {write for write in writes
            if not any(keys.get(name) and int(keys[name].value) >= write.number
                       for keys in datasets for name in (write.key, prefix + write.key))}


def is_named(backup, output):
    path = Path(backup.name)
    return (path.parent.name if path.parent.name.startswith("rcdoctor-copy-") else path.name) in output


class Ledger:
    """Create the ledger after the last fault. The writes are always listed before the datasets are read, so a write
    that arrives in between is not taken for a missing one."""

    def __init__(self, deployment, application):
        self.deployment = deployment
        self.application = application
        self.successes = []
        self.destroyed_by_faults = self.discarded()

    def writes(self):
        return set(self.application.acknowledged)

    def datasets(self, nodes):
        """Unlike `oracle.copies_of`, this never makes a server save, even if its keys change while they are read."""
        found = []
        for node in nodes:
            if node.state == "running":
                found.append(oracle.patiently(oracle.contents, node))
            else:
                found += [oracle.file_keys(self.deployment, path) for path in data_files(node.folder)]
        return found

    def discarded(self):
        """The writes that are neither in the memory of a running node nor in the files of a stopped node."""
        return missing(self.writes(), self.datasets(self.deployment.nodes))

    def unreadable(self, prefix=""):
        return missing(self.writes(), self.datasets(self.deployment.settle(0).masters[TAGS[0]]), prefix)

    def record_success(self, output, discarded_before, prefix=""):
        at_stake = self.writes() - discarded_before
        self.successes.append(Success(output, at_stake, self.unreadable(prefix), prefix))

    def judge(self, state_homes=("state",)):
        """Maps verdicts to writes. The application must have stopped."""
        backups = [backup for home in state_homes
                   for backup in oracle.saved_copies(self.deployment, self.deployment.root / home / "rcdoctor/copies")]
        unreadable = self.unreadable() - self.destroyed_by_faults
        discarded = self.discarded() - self.destroyed_by_faults
        lost = missing(discarded, [backup.keys for backup in backups])
        unreported = set()
        for success in self.successes:
            # An AOF has no offset, so a repair may be unable to decide. It must then name the backup.
            has_aof = self.deployment.history.persistence == "aof"
            named = [backup.keys for backup in backups if has_aof and is_named(backup, success.output)]
            unreadable_at_end = self.unreadable(success.prefix) if success.prefix else unreadable
            unreported |= missing(success.at_stake & (success.unreadable | unreadable_at_end), named)
        return {
            "lost": lost,
            "false success": unreported,
            "saved only": discarded - lost,
            "stranded": unreadable - discarded,
            "destroyed by the faults": self.destroyed_by_faults,
        }
