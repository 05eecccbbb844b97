package import ClusterModel

/// A `fix --restore` from this host in the last 24 hours that skipped no key.
package struct CompletedRestoreFact: Fact {
    static let filledBy: [CollectorName] = [.connect]

    /// Address of a master that the backup was restored to.
    package var node: NodeName
    /// Seconds since the restore ended.
    package var ageSeconds: Int
}
