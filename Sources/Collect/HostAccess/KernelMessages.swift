/// The lines of a kernel log that matter; a remote host sends only these.
package enum KernelMessages {
    /// Message patterns, with the kind of problem that each indicates.
    package static let signs: [(sign: String, kind: String)] = [
        ("I/O error", "disk"), ("Remounting filesystem read-only", "disk"), ("EXT4-fs error", "disk"),
        ("Corruption detected", "disk"), ("medium error", "disk"), ("conntrack: table full", "conntrack-full"),
        ("neighbor table overflow", "neighbours-full"), ("blocked for more than", "hung-task"), ("DENIED", "denied"),
        ("avc:  denied", "denied"), ("Link is Down", "link-down"), ("soft lockup", "lockup"),
        ("file-max limit", "file-max"), ("segfault", "segfault"),
    ]
    /// The text with which the OOM killer reports a killed process.
    package static let oomKillMarker = "Killed process "

    /// Matches the relevant lines, for `grep -E`.
    static let pattern = ([oomKillMarker] + signs.map(\.sign)).joined(separator: "|")

}
