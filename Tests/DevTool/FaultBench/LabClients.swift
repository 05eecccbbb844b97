import ClusterModel
import Foundation
import Lab
import RESP
import Synchronization
import TestSupport

/// The clients that must not notice a repair: one that keeps writing new keys, and one that logs in as an ACL user.
final class LabClients: Sendable {
    /// Defines the ACL user in a config file.
    static let userLine = "user \(user) on >\(password) ~* &* +@all"

    private static let user = "shop"
    private static let password = "of-the-shop"
    private static let keysPerBatch = 10
    private static let batchSeconds = 0.25

    private let lab: Lab
    /// The servers that accepted the user at first.
    private let openPorts: [Int]
    private let acknowledged = Mutex<[Int]>([])
    private let isStopped = Atomic(false)

    /// Starts the writes.
    init(_ lab: Lab) {
        self.lab = lab
        openPorts = lab.livePorts.filter { Self.logIn(at: lab.endpoint($0))?.isOK == true }
        Thread.detachNewThread { [self] in
            var first = KeyWitness.firstFreeNumber
            while !isStopped.load(ordering: .relaxed) {
                // An application outlives any failure of a server.
                let written = try? KeyWitness(lab, numbers: Array(first..<first + Self.keysPerBatch)).write()
                acknowledged.withLock { $0 += written ?? [] }
                first += Self.keysPerBatch
                Thread.sleep(forTimeInterval: Self.batchSeconds)
            }
        }
    }

    func stop() { isStopped.store(true, ordering: .relaxed) }

    /// The number of acknowledged writes that can't be read.
    func lostWrites() -> Int { KeyWitness(lab, numbers: acknowledged.withLock { $0 }).unreadable() }

    /// A complaint for each running server that no longer accepts the user, or any password of the lab.
    func lostLogins() -> [String] {
        lab.livePorts.filter(openPorts.contains).compactMap { port in
            let server = lab.endpoint(port)
            guard let reply = Self.logIn(at: server) else { return nil }
            if reply.error?.code == "WRONGPASS" { return "\(port) rejects the user \(Self.user)" }
            let passwords = [LabPassword.usual, LabPassword.other].map { $0.reveal() }
            let isLocked = passwords.allSatisfy {
                Self.logIn(at: server, as: "default", password: $0)?.error?.code == "WRONGPASS"
            }
            return isLocked ? "\(port) rejects the default user" : nil
        }
    }

    private static func logIn(at server: Endpoint, as user: String = user, password: String = password) -> RESPValue? {
        guard var client = try? NodeClient(port: server.port, address: UInt32(bigEndian: inet_addr(server.host))) else {
            return nil
        }
        return try? client.send([["AUTH", user, password]]).first
    }
}
