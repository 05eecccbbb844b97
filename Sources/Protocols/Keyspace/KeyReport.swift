/// The result of `rcdoctor keys`: memory usage, the sources that were read, and any gaps.
package struct KeyReport: Sendable {
    /// A shard, a server or a file.
    package struct Source: Sendable {
        /// The address of the master, or the path of the file.
        package var name: String
        /// The replica that was read in place of the master.
        package var replica: String?
        /// `Redis 7.0.15`.
        package var server: String?
        /// When a file was written, Unix time in seconds.
        package var written: Int?
        /// The server's key count before the scan.
        package var expectedKeys: Int?
        package var totals = KeyTotals()

        package init(name: String) {
            self.name = name
        }
    }

    /// A slot with its master's counters, which run since the start or CONFIG RESETSTAT (CLUSTER SLOT-STATS).
    package struct BusySlot: Hashable, Sendable {
        package let slot: Int
        package var node: String
        package let cpuMicroseconds: Int
        /// Bytes received and sent; nil if the server does not count them, or counts more than it has sent.
        package let networkBytes: Int?

        package init(slot: Int, node: String, cpuMicroseconds: Int, networkBytes: Int?) {
            self.slot = slot
            self.node = node
            self.cpuMicroseconds = cpuMicroseconds
            self.networkBytes = networkBytes
        }
    }

    /// Something that limits the figures; no note holds a key name.
    package enum Note: Hashable, Sendable {
        case interrupted
        case notRead(reason: String)
        case stopped(reason: String)
        /// The replica's master did not respond, or the replica lost its link while being read.
        case staleReplica
        /// The error is only the code, such as `NOPERM`.
        case commandRefused(KeyPage.Question, error: String)
        case keysRefused(count: Int, error: String)
        case damaged(RDBError)
        /// The file has a later version than rcdoctor knows.
        case newerFormat(version: Int, RDBError)
        case noReplicaInSync
        /// The master was read, because this replica could not be queried.
        case replicaNotRead(replica: String, reason: String)
        case slotStatisticsRefused(error: String)
        /// An upper bound on the script time that the server attributes to no slot.
        case slotTimeUnattributed(microseconds: Int)
        /// The output of all slots adds up to more than `total_net_output_bytes`.
        case slotTrafficOvercounted(countedBytes: Int, sentBytes: Int)
        /// Without CLIENT NO-TOUCH, counting the elements of a key resets its idle time and raises its LFU counter.
        case elementsOfLargestOnly, elementsNotCounted
        case expiredKeys(count: Int)
        /// The base of an AOF, whose incremental files were not named.
        case aofBase
        /// The size of the incremental files of an AOF, which hold commands.
        case laterWrites(bytes: Int)
        /// Commands of an AOF, or another dump, follow the RDB in the same file.
        case moreFollows(offset: Int)
        case noChecksum
        /// Another file has the same replication ID.
        case sameData(as: String)
        /// The file differs from what the manifest of its backup lists.
        case backupMismatch(reason: String)
        case backupGap(sentence: String)

        /// Whether keys or figures are missing or may be wrong.
        package var isGap: Bool {
            switch self {
            case .interrupted, .notRead, .stopped, .staleReplica, .commandRefused, .keysRefused, .damaged, .newerFormat,
                .laterWrites, .moreFollows, .backupMismatch, .backupGap:
                true
            default: false
            }
        }
    }

    /// Whether the keys come from files, in which case memory figures are estimates.
    package let isOfFiles: Bool
    package var isCluster = false
    /// The length of each ranking.
    package let top: Int
    package var summary = KeySummary()
    package var sources: [Source] = []
    package var busySlots: [BusySlot] = []
    /// Each with the node or file that it is about.
    package var notes: [(subject: String?, note: Note)] = []
    package var seconds = 0.0
    /// The name of each node's pod or container, keyed by address.
    package var pods: [String: String] = [:]
    /// The command line that finds the hot keys of the same servers; nil for files.
    package var hotKeysCommand: String?
    package private(set) var hasNames = true

    package init(isOfFiles: Bool, top: Int) {
        self.isOfFiles = isOfFiles
        self.top = top
    }

    package var isComplete: Bool { !notes.contains { $0.note.isGap } }

    /// Whether sums are extrapolated, and rankings hold only the keys of a sample.
    package var isSample: Bool { summary.measured < summary.totals.keys }

    /// The report without key names, patterns and hash tags: only sizes, types, slots and times remain.
    package var withoutNames: KeyReport {
        var report = self
        report.hasNames = false
        report.summary.patterns = []
        report.summary.tags = []
        for list in [\KeySummary.largest, \.longest, \.hottest] {
            for index in summary[keyPath: list].indices { report.summary[keyPath: list][index].name = nil }
        }
        return report
    }

    /// Copies the summary and the per-source totals from the tally.
    package mutating func complete(with tally: KeyTally) {
        summary = tally.summary
        for index in sources.indices { sources[index].totals = tally.totals(ofSource: index) }
    }
}
