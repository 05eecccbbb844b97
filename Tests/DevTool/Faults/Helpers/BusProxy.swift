import Foundation
import Lab

/// Sits in front of the bus port of a node, which announces the proxy's port to the others, and disrupts their
/// connections.
///
/// Needs no root, unlike a firewall. Peers are identified by the node ID in the first message.
struct BusProxy: Codable, Sendable {
    enum Treatment: String, Codable, Sendable {
        /// Ignores SYNs from all senders, like a firewall that drops packets.
        case drop
        /// Accepts connections but forwards nothing, like a firewall that drops packets of an open connection.
        case swallow
        /// Closes at once.
        case refuse
        /// Forwards requests but not replies.
        case mute
        /// Forwards everything with a delay.
        case delay
        /// Forwards for some seconds, then closes.
        case flap
    }

    /// The address of the node, on which the proxy listens, too.
    var host: String
    var listen: Int
    var target: Int
    var treatment: Treatment
    /// IDs of the affected nodes; nil for all.
    var senders: [String]?
    /// For `delay` and `flap`.
    var seconds = 0.0
    /// All traffic passes until this time, so that every node learns of every proxy before the first link breaks.
    var begins = Date.distantPast

    func run() {
        guard let listener = PlainSocket.listen(listen, at: host, backlog: treatment == .drop ? 0 : 128) else {
            return
        }
        // Linux drops SYNs while the accept queue is full, and a backlog of 0 holds one connection.
        if treatment == .drop {
            _ = PlainSocket.connect(listen, at: host)
            while true { pause() }
        }
        while true {
            guard let client = listener.accept() else { continue }
            Thread { self.serve(client) }.start()
        }
    }

    private func serve(_ client: PlainSocket) {
        defer { client.close() }
        if treatment == .refuse, senders == nil { return }
        // A node takes the source of a bus connection as the address of the sender.
        guard let first = client.receive(), let server = PlainSocket.connect(target, at: host, from: client.peerHost)
        else { return }
        defer { server.close() }
        let isAffected = senders.map { ids in Self.sender(first).map(ids.contains) ?? false } ?? true
        switch isAffected ? treatment : nil {
        case .swallow:
            relay(first, from: client, to: server, answers: true, wait: 0, cutAt: begins)
        case .drop, .refuse:
            return
        case .mute:
            relay(first, from: client, to: server, answers: false, wait: 0)
        case .delay:
            relay(first, from: client, to: server, answers: true, wait: seconds)
        case .flap:
            let end = Date() + seconds
            relay(first, from: client, to: server, answers: true, wait: 0, until: end)
        case nil:
            relay(first, from: client, to: server, answers: true, wait: 0)
        }
    }

    private func relay(
        _ first: [UInt8],
        from client: PlainSocket,
        to server: PlainSocket,
        answers: Bool,
        wait: Double,
        until end: Date = .distantFuture,
        cutAt cut: Date = .distantFuture
    ) {
        let done = DispatchSemaphore(value: 0)
        Thread {
            while let bytes = server.receive(within: 500), Date() < end {
                if answers, !bytes.isEmpty, Date() < cut, !client.send(bytes) { break }
            }
            client.shut()
            done.signal()
        }
        .start()
        var bytes: [UInt8]? = first
        while let chunk = bytes, Date() < end {
            if wait > 0 { usleep(UInt32(wait * 1_000_000)) }
            if !chunk.isEmpty, Date() < cut, !server.send(chunk) { break }
            bytes = client.receive(within: 500)
        }
        server.shut()
        done.wait()
    }

    /// Bytes 40 to 79 of a bus message are the sender's ID (`clusterMsg` in cluster.h, since 3.0).
    private static func sender(_ bytes: [UInt8]) -> String? {
        guard bytes.count >= 80, bytes.starts(with: Array("RCmb".utf8)) else { return nil }
        return String(decoding: bytes[40..<80], as: UTF8.self)
    }
}
