package import ClusterModel
package import Foundation
import Platform
package import RepairPlanning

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
        /// The offset of the master when the backup began; `offset` is at least as high.
        package let masterOffset: Int
        /// The replication offset of the dataset in the file.
        package let offset: Int
        /// When the server forked, in RFC 3339.
        package let time: String
        package let keys: Int
        package let bytes: Int
        package let rdbVersion: Int
        package let server: String?
    }

    package static let name = "manifest.json"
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

    /// - Throws: `JournalError` if the manifest can't be read.
    static func read(in directory: String) throws -> BackupManifest {
        let path = directory + "/" + name
        do {
            return try format.read(Self.self, from: path)
        } catch let error as NewerFormatError {
            throw JournalError("\(error)")
        } catch is DecodingError {
            throw JournalError("\(path) is damaged, or is not from rcdoctor backup. Specify the RDB files instead.")
        } catch {
            throw JournalError("\(path) can't be read: \(SystemReason.of(error)).")
        }
    }

    /// The manifest as JSON, with a final newline.
    package func json() throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes, .prettyPrinted]
        return try Self.format.encode(self, using: encoder) + Data("\n".utf8)
    }
}
