import Glibc

/// The `nodes.conf` files with which servers start as a formed cluster.
///
/// The layout is that of `rcdoctor fix`: masters first, then their replicas in turn.
struct FormedNodes {
    private let ports: [Int]
    private let ids: [String]
    private let masterCount: Int

    init(ports: [Int]) {
        self.ports = ports
        ids = ports.map { _ in
            (0..<40).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()
        }
        masterCount = Self.masterCount(among: ports.count)
    }

    static func masterCount(among nodes: Int) -> Int { max(min(3, nodes), nodes / 2) }

    /// The file of one of them.
    func file(of own: Int) -> String {
        ports.indices.map { line($0, isOwn: $0 == own) }.joined()
            + "vars currentEpoch \(ports.count) lastVoteEpoch 0\n"
    }

    private func line(_ index: Int, isOwn: Bool) -> String {
        let address = "\(ids[index]) 127.0.0.1:\(ports[index])@\(ports[index] + 10_000)"
        let own = isOwn ? "myself," : ""
        guard index >= masterCount else {
            return "\(address) \(own)master - 0 0 \(index + 1) connected \(first(index))-\(first(index + 1) - 1)\n"
        }
        let master = index % masterCount
        return "\(address) \(own)slave \(ids[master]) 0 0 \(master + 1) connected\n"
    }

    /// The first slot of a master.
    private func first(_ master: Int) -> Int { Int((Double(master) * 16_384 / Double(masterCount)).rounded()) }
}
