package import ClusterModel
package import Foundation
import Keyspace
import Platform

/// The file `manifest.json`, which describes the RDB files of `rcdoctor backup`.
package struct BackupManifest: Codable, Sendable {
    package struct Shard: Codable, Sendable {
        /// The name of the RDB file, in the directory of the manifest.
        package let file: String
        package let master: NodeName
        /// The server that wrote the file.
        package let source: NodeName
        package let slots: SlotSet
        package let replicationID: String
        /// The offset of the master when the backup began; `offset` is at least as high, except in backups of 3.0.0.
        package let masterOffset: Int
        /// The replication offset of the dataset in the file.
        package let offset: Int
        /// When the server forked, in RFC 3339.
        package let time: String
        /// Nil if the file has a format that rcdoctor did not know, so that it is not verified.
        package let keys: Int?
        package let bytes: Int
        /// Nil in backups of 3.0.0.
        package let sha256: String?
        package let rdbVersion: Int?
        package let server: String?

        package init(
            file: String,
            check: RDBCheck,
            nodes: (master: NodeName, source: NodeName),
            slots: SlotSet,
            masterOffset: Int,
            position: (id: String, offset: Int),
            time: Date
        ) {
            self.file = file
            (master, source) = nodes
            self.slots = slots
            self.masterOffset = masterOffset
            (replicationID, offset) = position
            self.time = time.formatted(.iso8601)
            keys = check.error == nil ? check.keys : nil
            bytes = check.bytes
            sha256 = check.sha256
            rdbVersion = check.header?.version
            server = check.header?.serverVersion
        }
    }

    package static let name = "manifest.json"
    /// Each file has this suffix until the backup ends.
    package static let unfinishedSuffix = ".unfinished"
    private static let format = StoredFormat(version: 1)

    package let tool: String
    /// RFC 3339, UTC.
    package let started: String
    package let finished: String
    package let cluster: ClusterIdentity
    package let shards: [Shard]
    /// The slots whose keys may be in any file, because they may have been migrating; nil if there are none.
    let unsettledSlots: SlotSet?
    /// Why keys may be missing, as sentences; empty for a complete backup.
    package let gaps: [String]

    /// Whether no key is known to be missing, and all files were read to their ends.
    package var isComplete: Bool { gaps.isEmpty && shards.allSatisfy { $0.keys != nil } }

    package init(
        tool: String,
        started: Date,
        cluster: ClusterIdentity,
        shards: [Shard],
        unsettledSlots: SlotSet,
        gaps: [String]
    ) {
        self.tool = tool
        self.started = started.formatted(.iso8601)
        finished = Date.now.formatted(.iso8601)
        self.cluster = cluster
        self.shards = shards
        self.unsettledSlots = unsettledSlots.isEmpty ? nil : unsettledSlots
        self.gaps = gaps
    }

    /// - Throws: `NewerFormatError`, `DecodingError`, or the reason why the file can't be read.
    package static func read(in directory: String) throws -> BackupManifest {
        try format.read(Self.self, from: directory + "/" + name)
    }

    /// The manifest as JSON, with a final newline.
    package func json() throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes, .prettyPrinted]
        return try Self.format.encode(self, using: encoder) + Data("\n".utf8)
    }
}
