import ClusterModel
import Facts
import Platform
import RESP
import Samples
import ServerConnection

/// Reproduces how a replica with a broken link authenticates to its master, using the replica's password.
///
/// The attempt runs over a separate connection and sends AUTH and PING, nothing else.
struct AuthenticationProbe {
    let replica: NodeName
    let master: NodeSample
    let username: String?
    let password: Secret?

    /// One for each replica whose link is down and whose settings and master are known.
    static func needed(in sample: LiveSample) -> [AuthenticationProbe] {
        sample.nodes.compactMap { node in
            guard let link = node.brokenLink, let config = node.config,
                let master = master(of: node, link: link, in: sample),
                // An unresponsive master would only cost another timeout.
                master.isResponsive
            else { return nil }
            let user = config["masteruser"]?.text.flatMap { $0.isEmpty ? nil : $0 }
            let password = config["masterauth"]?.secret.flatMap { $0.isEmpty ? nil : $0 }
            return AuthenticationProbe(replica: node.name, master: master, username: user, password: password)
        }
    }

    /// Outside of a cluster, only a master whose users could not be listed needs the probe.
    private static func master(of replica: NodeSample, link: ReplicationInfo, in sample: LiveSample) -> NodeSample? {
        guard let masterID = replica.nodes?.myself?.masterID else {
            return sample.nodes.first { $0.listens(at: link) && $0.details?.refusals[.aclList] != nil }
        }
        return sample.nodes.first { $0.id == masterID || $0.listens(at: link) }
            ?? sample.node(seenAs: masterID, by: replica)
    }

    func run(_ access: ClusterAccess, until deadline: ContinuousClock.Instant) async -> ProbeFact {
        let started = access.clock.now
        let (result, detail) = await attempt(access, until: deadline)
        return ProbeFact(
            kind: .replicationLogin,
            origin: replica,
            node: master.name,
            target: master.endpoint.description,
            ok: result == .accepted,
            result: result,
            detail: detail,
            milliseconds: (access.clock.now - started).milliseconds
        )
    }

    private func attempt(_ access: ClusterAccess, until deadline: ContinuousClock.Instant) async -> (
        ProbeResult, String?
    ) {
        do throws(ConnectionError) {
            let connection = try await access.connect(to: master.endpoint, deadline: deadline)
            var commands = [RESPCommand("PING")]
            if let password { commands.insert(NodeCollector.auth(username, password: password), at: 0) }
            let replies = try await connection.send(commands, deadline: deadline)
            await connection.close()
            guard let error = replies.compactMap(\.error).first else { return (.accepted, nil) }
            return (Self.meaning(of: error), error.description)
        } catch {
            return (.error, error.description)
        }
    }

    private static func meaning(of error: RESPServerError) -> ProbeResult {
        if error.text.contains("without any password") || error.text.contains("no password is set") {
            return .noPasswordWanted
        }
        return switch NodeState(refusal: error) {
        case .noPassword: .passwordNeeded
        case .wrongPassword: .wrongPassword
        case .noPermission: .noPermission
        default: .error
        }
    }
}
