import ClusterModel
import Foundation

/// The holder of, or a candidate for, the cluster lock, as encoded in connection names.
///
/// The name is `rcdoctor-lock/HOST/PID/MILLISECONDS/RANDOM`, with Unix time, or `rcdoctor-claim/…` while pending.
package struct LockHolder: Sendable, Hashable {
    enum State: String, Sendable {
        case claim = "rcdoctor-claim"
        case lock = "rcdoctor-lock"
    }

    /// A holder's connection to one node.
    struct Connection: Sendable {
        let state: State
        let holder: LockHolder
        let idleTime: Duration

        /// Nil for any other client.
        init?(_ client: ClientLine) {
            let parts = (client["name"] ?? "").split(separator: "/", omittingEmptySubsequences: false)
            guard parts.count == 5, let state = State(rawValue: String(parts[0])), let processID = Int(parts[2]),
                let since = Int64(parts[3]), let random = UInt32(parts[4])
            else { return nil }
            self.state = state
            holder = LockHolder(host: String(parts[1]), processID: processID, since: since, random: random)
            idleTime = .seconds(client.integer("idle") ?? 0)
        }
    }

    let host: String
    let processID: Int
    let since: Int64
    let random: UInt32

    init(host: String, processID: Int, since: Int64, random: UInt32 = .random(in: 0...UInt32.max)) {
        // Client names can't contain spaces or newlines, and the slash is our separator.
        self.host = String(host.map { $0.isASCII && ($0.isLetter || $0.isNumber || "-._".contains($0)) ? $0 : "_" })
        self.processID = processID
        self.since = since
        self.random = random
    }

    var start: Date { Date(timeIntervalSince1970: Double(since) / 1000) }

    func name(_ state: State) -> String { "\(state.rawValue)/\(host)/\(processID)/\(since)/\(random)" }

    /// The earlier claim wins; any tie-break works, as long as both sides agree.
    func precedes(_ other: LockHolder) -> Bool {
        (since, random, processID) < (other.since, other.random, other.processID)
    }

    /// Reads the names from a reply to CLIENT LIST, which may have a million other lines.
    static func connections(in clients: Data) -> [Connection] {
        let marker = Data(" name=rcdoctor-".utf8)
        var connections: [Connection] = []
        var rest = clients
        while let match = rest.range(of: marker) {
            let fields = rest[match.lowerBound...].prefix { $0 != UInt8(ascii: "\n") }
            connections += ClientLine.parse(String(decoding: fields, as: UTF8.self)).compactMap(Connection.init)
            rest = rest[fields.endIndex...]
        }
        return connections
    }
}
