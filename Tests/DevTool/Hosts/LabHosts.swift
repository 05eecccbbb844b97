import ClusterModel
import Foundation
import Lab
import Platform
import RESP
import TestSupport

/// A practice cluster on simulated hosts: local namespaces, each with an address, a server and an sshd.
///
/// `ps`, `/etc` and `/var/log` show only that host.
struct LabHosts: Sendable {
    private struct Record: Codable {
        /// The lab's hosts are 10.79.NETWORK.1 and so on; the real host is 10.79.NETWORK.254.
        var network: Int
        var count: Int
    }

    let directory: LabDirectory
    private let record: Record

    private static func record(in directory: LabDirectory) -> String { directory.path + "/hosts.json" }

    /// Opens the hosts in a directory; throws if their record is missing or unreadable.
    static func open(_ directory: LabDirectory) throws -> LabHosts {
        guard let record = try LabFile.read(json: Record.self, from: record(in: directory)) else {
            throw TestError("there are no hosts in \(directory.path). Create them with: rcdoctor-dev hosts up")
        }
        return LabHosts(directory: directory, record: record)
    }

    /// Creates the hosts and starts their servers, without forming a cluster.
    ///
    /// - Throws: if the caller is not root, `count` is not in 3...50, a lab exists already, or setup
    ///   fails.
    static func start(_ count: Int, in directory: LabDirectory, server: String?) async throws -> LabHosts {
        guard geteuid() == 0 else { throw TestError("lab hosts require namespaces: run this command as root") }
        guard (3...50).contains(count) else { throw TestError("a lab must have 3 to 50 hosts, not \(count)") }
        guard !FileManager.default.fileExists(atPath: record(in: directory)), !directory.hasRecord else {
            throw TestError("there is already a lab in \(directory.path). Stop that lab first.")
        }
        let server = try ServerBinary.locate(server)
        let network = (0..<200).first { !FileManager.default.fileExists(atPath: "/sys/class/net/rcdoctor\($0)") } ?? 0
        let hosts = LabHosts(directory: directory, record: Record(network: network, count: count))
        try LabFile.makeDirectory(directory.path)
        try LabFile.write(json: hosts.record, to: record(in: directory))
        do {
            try await hosts.runScript("up", "\(count)", server)
            try await hosts.waitForAnswers()
        } catch {
            do {
                try await hosts.down()
            } catch {
                Warnings.report("the lab's hosts may still be running", error: error)
            }
            throw error
        }
        return hosts
    }

    var endpoints: [Endpoint] {
        (1...record.count).map { Endpoint(host: "10.79.\(record.network).\($0)", port: 7000) }
    }

    /// For `ssh -F`: the lab's throw-away keys, and those of its hosts.
    var sshConfig: String { directory.path + "/ssh/config" }

    /// Stops all hosts and removes their namespaces and the lab's directory.
    func down() async throws {
        try await runScript("down")
        try LabFile.remove(directory.path)
    }

    /// Injects a fault into a host; hosts are numbered from 1.
    func inject(_ fault: HostFault, on host: Int) async throws {
        guard (1...record.count).contains(host) else { throw TestError("the lab has no host \(host)") }
        try await runScript("break", fault.script, "\(host)")
    }

    @discardableResult
    private func runScript(_ verb: String, _ arguments: String...) async throws -> String {
        let arguments = [directory.path, "\(record.network)", verb] + arguments
        let result = try await ExternalProgram.shell(Self.script, arguments: arguments).run()
        guard result.status == 0 else { throw TestError(result.lastError ?? "no reason given") }
        return result.text
    }

    private func waitForAnswers() async throws {
        let deadline = ContinuousClock.now + .seconds(15)
        for endpoint in endpoints {
            while await !LabSession.answers(endpoint) {
                guard ContinuousClock.now < deadline else {
                    throw LabError.noAnswer(node: endpoint, detail: "timed out after 15 s")
                }
                try await Task.sleep(for: .milliseconds(20))
            }
        }
    }

    /// Waits until all nodes serve and every replica replicates from its master; false after 20 s.
    func waitUntilHealthy() async throws -> Bool {
        let deadline = ContinuousClock.now + .seconds(20)
        for endpoint in endpoints {
            while await !isHealthy(endpoint) {
                guard ContinuousClock.now < deadline else { return false }
                try await Task.sleep(for: .milliseconds(100))
            }
        }
        return true
    }

    private func isHealthy(_ endpoint: Endpoint) async -> Bool {
        guard let session = try? await LabSession.open(endpoint, configured: nil) else { return false }
        let replies = try? await session.send([RESPCommand("INFO", "replication"), RESPCommand("CLUSTER", "INFO")])
        await session.close()
        let texts = replies?.compactMap(\.string) ?? []
        guard texts.count == 2 else { return false }
        return texts[1].contains("cluster_state:ok") && !texts[0].contains("master_link_status:down")
    }
}
