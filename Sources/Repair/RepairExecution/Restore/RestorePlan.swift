import ClusterModel
import Keyspace

/// The result of comparing a backup with the masters, and the writes that follow from it.
package struct RestorePlan: Sendable {
    package struct Counts: Sendable, Equatable {
        package var missing = 0
        package var equal = 0
        /// Those that exist with a different value or a shorter TTL, under their prefixed name too if there is a prefix.
        package var different = 0

        package var isEmpty: Bool { self == Counts() }
    }

    /// A compact record of a key's state on its master.
    struct KeyState {
        enum Relation { case missing, equal, different }

        var relation: Relation
        /// Whether the state is that of the prefixed name.
        var isPrefixed = false
        /// The hash of the DUMP payload, valid only within this process.
        var hash = 0
        /// Unix time in milliseconds; `Int.max` if the key never expires.
        var expiry = Int.max
        /// An estimate of the memory of a different value.
        var memory = 0
    }

    struct Destination: Hashable {
        let node: NodeName
        let format: ValueFormat
    }

    struct Library {
        let node: NodeName
        let code: [UInt8]
        /// The code that it would replace.
        let present: [UInt8]?
    }

    package internal(set) var keys = Counts()
    /// Each library counts once for each master.
    package internal(set) var libraries = Counts()
    /// The keys that exist with a different value, and can be restored under their prefixed name.
    package internal(set) var prefixed = 0
    package internal(set) var expired = 0
    /// The number of keys to write.
    package var writes: Int { keys.missing + states.count }

    /// The additional memory that the keys need on each master.
    var neededBytes: [NodeName: Int] = [:]
    /// The masters that hold the keys and libraries that differ.
    var differingNodes: Set<NodeName> = []
    /// The masters that the keys belong to.
    var nodes: Set<NodeName> = []
    /// The positions in the backup of the missing keys; as ranges, because a whole dataset may be missing.
    var missingPositions = RangeSet<Int>()
    /// The state of each other key to write, by its position.
    var states: [Int: KeyState] = [:]
    var payloadVersions: [Destination: Int] = [:]
    /// The smallest new key of each master, and of each format of which only the master can tell whether it loads it.
    var trials: [NodeName: [ValueFormat?: DumpedKey]] = [:]
    var librariesToLoad: [Library] = []

    package var different: Int { keys.different + libraries.different }
}
