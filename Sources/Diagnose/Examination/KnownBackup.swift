package import ClusterModel

/// A backup of writes that the masters lacked when it was made.
package struct KnownBackup: Sendable {
    /// What has become of the dataset that was backed up.
    package enum Original: Sendable {
        /// The node still has it.
        case intact
        /// The node still has it, but its master has accepted a full sync.
        case awaitingSync
        case lost
    }

    package let node: NodeName
    /// The value for `--restore`.
    package let location: String
    /// The other options that `--restore` needs, quoted for a shell.
    package let options: [String]
    package let original: Original
    /// Whether the node is a replica whose dataset has not changed since the backup.
    package let isCurrent: Bool
    /// Whether it was restored, or the masters were found to have its keys.
    package var isRestored: Bool
    /// The prefix under which to restore the keys that an earlier restore has skipped, because their values differ.
    package var prefixForSkippedKeys: String?

    /// Whether it has writes that exist nowhere else.
    package var needsRestore: Bool { !isRestored && original != .intact }

    package init(
        node: NodeName,
        location: String,
        options: [String],
        original: Original,
        isCurrent: Bool,
        isRestored: Bool
    ) {
        self.node = node
        self.location = location
        self.options = options
        self.original = original
        self.isCurrent = isCurrent
        self.isRestored = isRestored
    }
}
