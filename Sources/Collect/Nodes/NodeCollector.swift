import ClusterModel
import Facts
import Foundation
import Platform
import RESP
import Samples
import ServerConnection

/// Sends one pipelined batch of queries to a node and interprets the replies.
struct NodeCollector {
    var access: ClusterAccess
    let endpoint: Endpoint
    let seed: Bool
    /// Deduplicates what several nodes report.
    var lines: SharedLines?
    /// Another node's line about this node; if set, it replaces CLUSTER NODES, and no settings are read.
    var listing: ClusterNode?

    /// Connects to the node and sends the first batch; the caller takes over the connection.
    ///
    /// Never throws: any failure becomes the node's state.
    func run(until deadline: ContinuousClock.Instant) async -> (sample: NodeSample, connection: ServerConnection?) {
        do throws(ConnectionError) {
            // A node that was still in the queue at Ctrl-C.
            if Task.isCancelled { throw ConnectionError(.cancelled, address: access.routes.address(of: endpoint)) }
            guard endpoint.host != Endpoint.misreadHost else {
                let detail = "the other nodes have no valid address for this node. Add it as a target"
                return (NodeSample(endpoint: endpoint, seed: seed, state: .unresolvable, detail: detail), nil)
            }
            let connection = try await access.connect(to: endpoint, deadline: deadline)
            var sample = await ask(connection, authenticate: true, until: deadline)
            // A repair may have changed the node's password to that of the other nodes.
            for password in otherPasswords where sample.state == .wrongPassword {
                var other = self
                other.access.nodePasswords[endpoint] = password
                sample = await other.ask(connection, authenticate: true, until: deadline)
            }
            if sample.state == .noPassword || sample.state == .wrongPassword {
                if access.sentinels[endpoint] == nil {
                    await access.sentinels.examine(endpoint, over: connection, until: deadline)
                }
                sample.isLockedSentinel = access.sentinels[endpoint] == true
            }
            if sample.state == .closed { await diagnoseClosedConnection(&sample, until: deadline) }
            if seed, sample.state == .unresponsive, await isBehindBinaryProxyHeader() { sample = proxyHeaderSample }
            sample.adoptInternalName(access.routes)
            if seed, sample.endpoint == endpoint {
                sample.endpoint = await clusterAddress(of: sample, connection: connection, until: deadline)
            }
            sample.connectMilliseconds = connection.connectMilliseconds
            sample.usesServerName = access.options.tls?.options.serverName != nil
            return (sample, connection)
        } catch {
            var sample = failureSample(for: error)
            if case .handshakeTimedOut = error.kind, await speaksPlainText() {
                sample.state = .tls
                sample.tlsFailure = .tlsOff
                sample.detail = "\(endpoint) does not use TLS on this port. Omit --tls, or connect to the tls-port."
            }
            return (sample, nil)
        }
    }

    /// Determines why the connection was closed: a TLS-only port, a proxy, or a server that has just exited.
    private func diagnoseClosedConnection(_ sample: inout NodeSample, until deadline: ContinuousClock.Instant) async {
        if await speaksTLS(deadline) {
            sample.state = .tls
            sample.tlsFailure = .tlsOnly
            sample.detail = "\(endpoint) accepts only TLS connections. Use --tls, and --cacert with its CA certificate."
            return
        }
        // A process that is being killed resets its connections before it stops listening.
        await access.clock.wait(for: .milliseconds(100))
        do throws(ConnectionError) {
            let connection = try await access.connect(to: endpoint, deadline: deadline)
            if await isProxy(connection, until: deadline) {
                sample = unsupported(
                    "is a proxy such as twemproxy: it replies to PING and closes the connection on INFO. "
                        + "Specify one of the servers behind the proxy.",
                    obstacle: .shardingProxy
                )
            }
            await connection.close()
        } catch {
            if case .refused = error.kind { sample = failureSample(for: error) }
        }
    }

    /// Detects a sharding proxy, which, unlike a server, accepts only commands that have a key.
    private func isProxy(_ connection: ServerConnection, until deadline: ContinuousClock.Instant) async -> Bool {
        guard let pong = try? await connection.send([RESPCommand("PING")], deadline: deadline).first,
            pong.string == "PONG" || pong.error?.code == "NOAUTH"
        else { return false }
        do throws(ConnectionError) {
            _ = try await connection.send([RESPCommand("INFO")], deadline: deadline)
            return false
        } catch {
            return NodeState(error) == .closed
        }
    }

    /// Whether a proxy prepends a binary PROXY header, which leaves the server waiting for the end of a line.
    ///
    /// Unlike a frozen server, it replies with an error once the line exceeds 64 KiB (`PROTO_INLINE_MAX_SIZE`).
    private func isBehindBinaryProxyHeader() async -> Bool {
        let deadline = access.clock.now + .milliseconds(300)
        guard let connection = try? await access.connect(to: endpoint, deadline: deadline) else { return false }
        let echo = RESPCommand("ECHO", .text(String(repeating: "x", count: 1 << 16)))
        let replies = try? await connection.send([echo], deadline: deadline)
        await connection.close()
        return replies?.first?.error?.text.contains("too big inline request") == true
    }

    private var proxyHeaderSample: NodeSample {
        unsupported(
            "is a proxy that sends a PROXY protocol header. Remove send-proxy from its settings.",
            obstacle: .proxyHeader
        )
    }

    /// Returns a sample without replies, so that no rule or repair mistakes the server for Redis.
    private func unsupported(_ what: String, obstacle: ScanObstacle? = nil) -> NodeSample {
        var sample = NodeSample(endpoint: endpoint, seed: seed, state: .unsupported, detail: "\(endpoint) \(what)")
        sample.obstacle = obstacle
        return sample
    }

    /// Whether a TLS handshake succeeds, which distinguishes a TLS-only port from a server that is shutting down.
    private func speaksTLS(_ deadline: ContinuousClock.Instant) async -> Bool {
        guard access.tls(for: endpoint) == nil, let tls = try? TLSContext(TLSOptions(skipsVerification: true)) else {
            return false
        }
        guard let connection = try? await access.connect(to: endpoint, tls: tls, deadline: deadline) else {
            return false
        }
        await connection.close()
        return true
    }

    /// Whether the port responds without TLS; such a port reads a handshake as an incomplete command, and looks frozen.
    ///
    /// No password is sent.
    private func speaksPlainText() async -> Bool {
        let deadline = access.clock.now + .milliseconds(300)
        guard let connection = try? await access.connect(to: endpoint, tls: nil, deadline: deadline) else {
            return false
        }
        let replies = try? await connection.send([RESPCommand("PING")], deadline: deadline)
        await connection.close()
        return replies != nil
    }

    private var otherPasswords: Set<Secret> {
        if access.usesSentinelPassword(at: endpoint) { return [] }
        let all = access.fallbackPasswords.union([access.password].compactMap(\.self))
        return all.subtracting([access.password(for: endpoint)].compactMap(\.self))
    }

    /// The user-supplied address is just one way to reach a node: name it by its cluster address if that also works
    /// from here, or else by the address that it was reached at.
    private func clusterAddress(
        of sample: NodeSample,
        connection: ServerConnection,
        until deadline: ContinuousClock.Instant
    ) async -> Endpoint {
        let reached = endpoint.hostIsAddress || access.isTunnelled(endpoint) ? endpoint : connection.peer ?? endpoint
        let advertised = sample.nodes?.myself?.endpoint.map { sample.ports.address($0, usingTLS: sample.usesTLS) }
        guard let id = sample.id, let advertised, advertised != reached,
            !access.routes.isRemapped(endpoint)
        else { return reached }
        let probe = AddressProbe(id: id, node: sample.name, target: advertised, run: sample.info?["run_id"])
        // The other nodes wait for the seed. An address that fails here is probed again later.
        let result = await probe.run(access, until: min(deadline, access.clock.now + .seconds(1)))
        return result.ok ? advertised : reached
    }

    /// Queries over an existing connection; used for the recheck.
    func ask(
        _ connection: ServerConnection,
        authenticate: Bool,
        until deadline: ContinuousClock.Instant
    ) async -> NodeSample {
        let authentication = authenticate ? access.authentication(for: endpoint) : []
        let queries = listing == nil ? NodeQuery.allCases : [.clusterInfo, .info]
        let commands = authentication + queries.map(\.command)
        let started = access.clock.now
        // Read within the measured time, so that a delay of ours widens the uncertainty rather than the skew.
        let sent = Date.now
        var replies: [RESPValue]
        var failure: ConnectionError?
        do throws(ConnectionError) {
            replies = try await connection.send(commands, deadline: deadline)
        } catch {
            replies = error.replies
            failure = error
        }
        let answered = access.clock.now
        // The server parses a PROXY header as a command. The error may arrive before or after the queries are sent.
        let early = seed ? await connection.unsolicitedError() : nil
        if let text = (early ?? replies.first?.error)?.text, text.contains("unknown command"), text.contains("PROXY") {
            return proxyHeaderSample
        }
        var sample = NodeSample(endpoint: endpoint, seed: seed, state: .answered)
        sample.certificate = connection.certificate
        sample.answeredAt = answered
        sample.replyMilliseconds = (answered - started).milliseconds
        sample.localMilliseconds = Int64(
            sent.timeIntervalSince1970 * 1000 + (answered - started).milliseconds / 2
        )
        if !authentication.isEmpty, !replies.isEmpty {
            noteAuthentication(replies.removeFirst(), in: &sample)
        }
        for (query, reply) in zip(queries, replies) { query.store(reply, into: &sample, sharing: lines) }
        sample.unansweredQueries = Set(queries.dropFirst(replies.count))
        if var listing {
            listing.flags.insert(.myself)
            sample.refusals[.clusterNodes] = sample.refusals[.clusterInfo]
            if sample.clusterInfo != nil { sample.nodes = ClusterNodes(nodes: [listing]) }
        }
        if sample.info?["kvrocks_version"] != nil { return unsupported("is a Kvrocks server. \(Kvrocks.reason)") }
        determineState(failure, in: &sample)
        return sample
    }

    static func auth(_ username: String?, password: Secret) -> RESPCommand {
        let secret = RESPCommand.Argument.secret(password.reveal(), named: "password")
        guard let username else { return RESPCommand("AUTH", secret) }
        return RESPCommand("AUTH", .text(username), secret)
    }

    /// `AUTH` to a default user without a password is an error, but not a rejection: the node is open.
    private func noteAuthentication(_ reply: RESPValue, in sample: inout NodeSample) {
        guard let error = reply.error else {
            if access.user(for: endpoint) == nil { sample.authRequired = true }
            return
        }
        if error.text.contains("without any password") || error.text.contains("no password is set") {
            sample.authRequired = false
        } else if let state = NodeState(refusal: error) {
            sample.state = state
            sample.detail = error.description
        }
    }

    /// Decides the node's state from what was answered and what was not.
    private func determineState(_ failure: ConnectionError?, in sample: inout NodeSample) {
        if let info = sample.info, sample.nodes != nil || sample.isOutsideCluster {
            // An endpoint that replies OK to every command is not a Redis server.
            guard info.count > 0, sample.nodes?.nodes.isEmpty != true else {
                sample.state = .notRedis
                sample.detail =
                    "\(endpoint) responds, but not like a Redis or Valkey server: "
                    + (info.count == 0 ? "INFO returns no fields. " : "CLUSTER NODES lists no nodes. ")
                    + "Check that this is the client port of a server."
                return
            }
            // A wrong password does no harm where the default user is open.
            sample.state = .answered
            sample.detail = nil
            if sample.authRequired == nil, access.password(for: endpoint) == nil { sample.authRequired = false }
            return
        }
        if sample.state == .wrongPassword {
            sample.authRequired = true
            return
        }
        // A Sentinel rejects CLUSTER as an unknown command before it checks authentication (Redis 6.2.6 to 8.8.0).
        let refusals = [sample.refusals[.clusterNodes], sample.refusals[.info]].compactMap(\.self)
        if let refusal = refusals.first(where: { NodeState(refusal: RESPServerError(line: $0)) != nil })
            ?? refusals.first
        {
            sample.state = NodeState(refusal: RESPServerError(line: refusal)) ?? .closed
            sample.detail = refusal
            if sample.state == .noPassword { sample.authRequired = true }
        } else if let failure {
            sample.state = failure.serverError.flatMap { NodeState(refusal: $0) } ?? NodeState(failure)
            sample.tlsFailure = failure.tlsFailure
            sample.obstacle = failure.scanObstacle
            sample.detail = failure.description
        }
    }

    private func failureSample(for error: ConnectionError) -> NodeSample {
        var sample = NodeSample(endpoint: endpoint, seed: seed, state: NodeState(error), detail: error.description)
        sample.tlsFailure = error.tlsFailure
        sample.obstacle = error.scanObstacle
        return sample
    }
}
