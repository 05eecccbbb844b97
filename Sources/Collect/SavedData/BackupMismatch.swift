package import ClusterModel
package import Keyspace
package import Localization

/// A way in which a directory differs from its ``BackupListing``.
package struct BackupMismatch: Sendable {
    package enum Kind: Sendable, Equatable {
        case unfinished
        /// The listing itself can't be read.
        case unreadable(reason: String)
        case uncoveredSlots
        case missing
        case compressed
        case unlisted
        case size(Int, listed: Int)
        case digest
        case damaged(RDBError)
        /// The file is intact, but its keys or its replication position are not those of the listed file.
        case otherDataset
    }

    package let kind: Kind
    /// The file that it is about.
    package let path: String
    /// The slots whose keys it affects.
    package let slots: SlotSet

    init(_ kind: Kind, at path: String, slots: SlotSet = .all) {
        self.kind = kind
        self.path = path
        self.slots = slots
    }

    /// Continues a sentence about the file.
    package func text(in language: Language) -> String {
        switch kind {
        case .unfinished: language.localized("the backup is still running, or was interrupted")
        case .unreadable(let reason): language.localized("it can't be read: \(reason.trimmingSuffix("."))")
        case .uncoveredSlots: language.localized("it lists no file for the slots \(slots.shortened)")
        case .missing: language.localized("the file is missing")
        case .compressed: language.localized("the file was compressed, and has to be unpacked first")
        case .unlisted: language.localized("the backup does not list this file")
        case .size(let size, let listed):
            language.localized("it has \(size, "byte"), but the manifest lists \(listed.grouped)")
        case .digest: language.localized("its SHA-256 differs from the one in the manifest")
        case .damaged(let error): error.description
        case .otherDataset: language.localized("it is the file of another backup or shard")
        }
    }
}

extension String {
    fileprivate func trimmingSuffix(_ last: Character) -> Substring { dropLast(self.last == last ? 1 : 0) }
}
