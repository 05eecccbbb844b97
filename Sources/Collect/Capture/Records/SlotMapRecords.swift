import ClusterModel
import RESP

/// The master addresses that slot maps advertise to clients.
///
/// Source: `clusterReplyMultiBulkSlots` and `clusterReplyShards` in `src/cluster.c`.
struct SlotMapRecords {
    /// A master's address in a slot map.
    struct Target: Hashable {
        let host: String
        let port: Int
    }

    struct Key: Hashable {
        let conversation: Int32
        let target: Target
    }

    /// The most bytes of a map that are collected from several segments.
    static let maxReplyBytes = 64 << 10
    private static let limit = 20_000

    private(set) var targets: [Key: Occurrences] = [:]
    /// Slots with an owner in the latest map of each conversation.
    private(set) var covered: [Int32: Int] = [:]
    /// The last map that was parsed: most are the same.
    private var last: (bytes: [UInt8], targets: Set<Target>, covered: Int)?

    var isFull: Bool { targets.count >= Self.limit }

    /// Records a reply to CLUSTER SLOTS or CLUSTER SHARDS.
    mutating func note(_ reply: UnsafeRawBufferPointer, conversation: Int32, at moment: Moment) {
        if last?.bytes.elementsEqual(reply) != true { parse(reply) }
        guard let last else { return }
        covered[conversation] = last.covered
        for target in last.targets {
            let key = Key(conversation: conversation, target: target)
            if targets.count < Self.limit || targets[key] != nil { targets[key, default: Occurrences()].add(moment) }
        }
    }

    private mutating func parse(_ reply: UnsafeRawBufferPointer) {
        last = nil
        var parser = RESPParser(limits: .diagnosis)
        parser.append(reply)
        guard let entries = (try? parser.nextValue())?.array else { return }
        var targets: Set<Target> = []
        var covered = 0
        for entry in entries {
            let bounds: [RESPValue]
            let master: (host: RESPValue?, port: RESPValue?)
            if let slots = entry["slots"]?.array, let nodes = entry["nodes"]?.array {
                let masters = nodes.filter { Role(reported: $0["role"]?.string) == .master }
                let node = masters.first { $0["health"]?.string == "online" } ?? masters.first
                bounds = slots
                master = (node?["endpoint"], node?["port"] ?? node?["tls-port"])
            } else if let range = entry.array, range.count > 2, let node = range[2].array, node.count > 1 {
                bounds = Array(range.prefix(2))
                master = (node[0], node[1])
            } else {
                return
            }
            let numbers = bounds.compactMap(\.integer).filter { (0..<Int64(HashSlot.count)).contains($0) }
            for index in stride(from: 1, to: numbers.count, by: 2) {
                covered += max(0, Int(numbers[index] - numbers[index - 1]) + 1)
            }
            let host = master.host?.string ?? ""
            guard !numbers.isEmpty, let port = master.port?.integer.flatMap({ UInt16(exactly: $0) }),
                host.utf8.count < 256, host.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F })
            else { continue }
            targets.insert(Target(host: Endpoint.checked(host), port: Int(port)))
        }
        if covered == 0 { targets = [Target(host: "", port: 0)] }
        last = (Array(reply), targets, min(covered, HashSlot.count))
    }
}
