import ClusterModel
import RepairExecution
import RepairPlanning

/// The positional arguments of `--resume` and `--undo`: a journal, the name of a cluster, and for an undo, nodes.
struct JournalArguments {
    let journal: Journal
    /// The name only supplies options; the nodes are those of the journal, unless addresses are given.
    let cluster: ClusterOptions

    /// Finds the journal; throws `CommandError` if there is none, or if it belongs to another cluster than the name.
    init(_ arguments: [String], resumes: Bool, flags: some ClusterFlags, policy: ConfirmationPolicy) throws {
        let name = arguments.first(where: flags.isClusterName)
        let others = arguments.filter { $0 != name }
        guard !resumes || others.count <= 1 else {
            throw CommandError(.usage, "--resume reads the node addresses from a file. Do not specify nodes.")
        }
        cluster = try ClusterOptions((name.map { [$0] } ?? []) + others.dropFirst(), flags: flags)
        let finder = JournalFinder(cluster: cluster, policy: policy)
        journal = try resumes ? finder.journalToResume(others.first) : finder.journal(others.first)
        if let recorded = journal.cluster {
            try cluster.requireEntry(toInclude: recorded.targets, from: journal.path)
        }
    }
}
