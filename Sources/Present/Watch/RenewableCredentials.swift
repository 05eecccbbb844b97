import ClusterModel
import Facts
import Nodes
import Samples
import ServerConnection

/// The passwords and certificates of a watch, which are read again while a node denies access.
///
/// A file may change before or after the servers do, so its content is used only once more nodes accept it.
struct RenewableCredentials {
    /// Why the last attempt to read the files failed.
    private(set) var readFailure: String?
    private let read: (@Sendable () throws -> ClusterAccess)?
    /// Nil while the watch uses the credentials that it was started with.
    private var renewed: ClusterAccess?
    /// The nodes that responded to the last examination, including those that denied access.
    private var runningNodes: [(endpoint: Endpoint, state: NodeState)] = []

    init(read: (@Sendable () throws -> ClusterAccess)?) {
        self.read = read
    }

    /// Returns the access with the credentials that are in use.
    func applied(to access: ClusterAccess) -> ClusterAccess { renewed.map(access.withCredentials) ?? access }

    mutating func record(_ sample: LiveSample) {
        let running = sample.nodes.filter { $0.state == .answered || $0.state.deniesAccess }
        runningNodes = running.map { ($0.requestedEndpoint, $0.state) }
    }

    /// Reads the files again if a node has denied access, and returns whether other credentials are now in use.
    mutating func renew(_ current: ClusterAccess) async -> Bool {
        readFailure = nil
        guard let read, runningNodes.contains(where: \.state.deniesAccess) else { return false }
        let candidate: ClusterAccess
        do {
            candidate = current.withCredentials(of: try read())
        } catch {
            readFailure = "\(error)"
            return false
        }
        // Loaded certificates can't be compared, so they are tried whenever TLS fails.
        let hasTLSFailure = current.options.tls != nil && runningNodes.contains { $0.state == .tls }
        guard hasTLSFailure || !candidate.hasSamePasswords(as: current) else { return false }

        var collector = LiveCollector(access: candidate)
        collector.subset = LiveCollector.onlySeeds
        let trial = await collector.survey(runningNodes.map(\.endpoint))
        let acceptingCount = trial.nodes.count { $0.state == .answered }
        guard acceptingCount > runningNodes.count(where: { $0.state == .answered }) else { return false }
        renewed = candidate
        return true
    }
}

extension ClusterAccess {
    /// Takes over the passwords and certificates, except empty passwords: a file is empty while it is being written.
    fileprivate func withCredentials(of other: ClusterAccess) -> ClusterAccess {
        var access = self
        if other.password?.isEmpty == false { access.password = other.password }
        if other.sentinelPassword?.isEmpty == false { access.sentinelPassword = other.sentinelPassword }
        access.nodePasswords.merge(other.nodePasswords) { old, new in new.isEmpty ? old : new }
        access.newPasswords.merge(other.newPasswords) { old, new in new.isEmpty ? old : new }
        access.options.tls = other.options.tls ?? options.tls
        return access
    }

    fileprivate func hasSamePasswords(as other: ClusterAccess) -> Bool {
        password == other.password && sentinelPassword == other.sentinelPassword && nodePasswords == other.nodePasswords
    }
}
