package import ClusterModel
package import Facts
package import GRDB

/// Predicts whether a connection would be accepted if it were opened now, and may run the commands that it needs.
///
/// This is the only definition of that question. Rules read its answers in the table `authentication`; repairs also ask
/// about pairs of nodes and restarts that the table does not list.
package struct AuthenticationModel: Sendable {
    /// A connection that one node opens to another.
    package struct Link: Sendable, Hashable {
        package let purpose: AuthenticationPurpose
        package let origin: NodeName
        package let target: NodeName
        package var relation: ConnectionRelation
        /// For a Sentinel, the name of the monitored master.
        package var group: String?

        package init(
            purpose: AuthenticationPurpose,
            origin: NodeName,
            target: NodeName,
            relation: ConnectionRelation = .current,
            group: String? = nil
        ) {
            self.purpose = purpose
            self.origin = origin
            self.target = target
            self.relation = relation
            self.group = group
        }
    }

    private typealias Answer = AccessControl.Answer
    private typealias Pair = AuthenticationEvidence.Pair

    /// The connections that the deployment needs in its current roles: of replicas, and of Sentinels.
    package private(set) var links: [Link] = []
    private var running: [NodeName: NodeCredentials] = [:]
    private var saved: [NodeName: NodeCredentials] = [:]
    private var evidence = AuthenticationEvidence()
    /// The links to servers, by Sentinel and group.
    private var monitoredServers: [NodeName: [String?: [Link]]] = [:]

    init() {}

    /// - Throws: a database error if the facts can't be read.
    package init(_ db: Database) throws {
        let reader = try CredentialReader(db)
        running = reader.running
        saved = reader.saved
        evidence = try AuthenticationEvidence(db)
        links = try db.rows(Self.currentLinks).compactMap { row in
            AuthenticationPurpose(rawValue: row["purpose"]).map {
                Link(purpose: $0, origin: row["origin"], target: row["target"], group: row["name"])
            }
        }
        monitoredServers = Dictionary(grouping: links.filter { $0.purpose == .sentinelServer }, by: \.origin)
            .mapValues { Dictionary(grouping: $0, by: \.group) }
    }

    /// A Sentinel that its master rejects does not discover the replicas, so those also come from `member`.
    private static let currentLinks = """
        WITH monitor AS (
            SELECT node, name, master FROM sentinel_master UNION SELECT node, name, master FROM sentinel_monitor
        )
        SELECT 'replication' AS purpose, node AS origin, master AS target, NULL AS name FROM member WHERE master <> node
        UNION SELECT 'replication', node, master, NULL FROM replica_link WHERE master <> node
        UNION SELECT 'sentinel_server', node, master, name FROM monitor
        UNION SELECT 'sentinel_server', node, replica, name FROM sentinel_replica
        UNION SELECT 'sentinel_server', s.node, m.node, s.name FROM monitor AS s JOIN member AS m ON m.master = s.master
        UNION SELECT 'sentinel_server', host, node, NULL FROM client
            WHERE sentinel IS NOT NULL AND sentinel NOT IN (SELECT substr(id, 1, 8) FROM sentinel WHERE id IS NOT NULL)
        UNION SELECT 'sentinel_peer', node, peer, name FROM sentinel_peer
        UNION SELECT 'sentinel_peer', s.node, p.node, s.name FROM sentinel_monitor AS s
            JOIN sentinel_monitor AS p ON p.deployment = s.deployment AND p.name = s.name AND p.node <> s.node
        """

    /// Whether a server could not replicate from another one now; false if that is not known.
    package func isRefused(_ replica: NodeName, by master: NodeName) -> Bool {
        check(.replication, from: replica, to: master).result.isRefusal
    }

    /// Checks a connection between any two nodes.
    ///
    /// - Parameter restarted: the nodes that are assumed to have restarted from their files.
    package func check(
        _ purpose: AuthenticationPurpose,
        from origin: NodeName,
        to target: NodeName,
        restarted: Set<NodeName> = []
    ) -> AuthenticationFact {
        let group = monitoredServers[origin]?.values.joined().first { $0.target == target }?.group
        return check(Link(purpose: purpose, origin: origin, target: target, group: group), restarted: restarted)
    }

    /// Checks a link; the result is `unknown` if it depends on files that were not read.
    ///
    /// - Parameter restarted: the nodes that are assumed to have restarted from their files.
    package func check(_ link: Link, restarted: Set<NodeName> = []) -> AuthenticationFact {
        let origin = credentials(of: link.origin, in: restarted.contains(link.origin) ? .saved : .running)
        let target = credentials(of: link.target, in: restarted.contains(link.target) ? .saved : .running).access
        let isRunning = restarted.isDisjoint(with: [link.origin, link.target])
        let pair = Pair(origin: link.origin, target: link.target)
        let required = Self.permissions(for: link.purpose, from: origin, on: target)
        var answer: Answer
        switch link.purpose {
        case .replication, .migration:
            answer = Self.connect(with: origin.toMasters, certificate: origin.certificate, to: target)
            // A probe presents the certificate of rcdoctor, which may stand for another user.
            if isRunning, target.certificateField == nil, let probe = evidence.probes[pair] {
                answer = Self.reconcile(answer, withProbe: probe)
            }
            answer = target.authorize(answer, for: required)
            if link.purpose == .migration {
                answer = target.authorize(answer, forDatabases: evidence.usedDatabases[link.origin] ?? [])
            }
        case .sentinelServer, .sentinelPeer:
            let sent = link.purpose == .sentinelPeer ? origin.toSentinels : sentCredentials(on: link, by: origin)
            answer = Self.connectSentinel(with: sent, certificate: origin.certificate, to: target, needing: required)
            if isRunning { answer = reconcile(answer, withConnectionsOf: link) }
        case .client:
            answer = Answer(result: .unknown)
        }
        if isRunning, answer.result == .unknown, !target.hasAllUsers, let user = answer.user {
            let denied = evidence.deniedCommands[link.target]?[user] ?? []
            answer.missing = required.commands.filter(denied.contains).map { "+\($0)" }
            if !answer.missing.isEmpty { answer.result = .noPermission }
        }
        var fact = Self.fact(answer, about: link, in: isRunning ? .running : .saved)
        fact.failing = isRunning && evidence.isFailing(pair, in: link.group)
        return fact
    }

    /// Checks a client of the default user that has this password, or none.
    package func checkClient(with password: PasswordValue, at target: NodeName, in variant: SettingsVariant)
        -> AuthenticationFact
    {
        let sent = SentCredentials(user: .unset, password: password)
        let answer = Self.connect(with: sent, certificate: .absent, to: credentials(of: target, in: variant).access)
        return Self.fact(
            answer,
            about: Link(purpose: .client, origin: NodeName(standIn: .clients), target: target),
            in: variant
        )
    }

    /// The model after a change of a server's users, which makes the earlier attempts to log in there meaningless.
    func changingUsers(of node: NodeName, to users: [String: AccessControl.User]) -> AuthenticationModel {
        var model = self
        model.running[node]?.access.users = users
        model.evidence.forgetLogins(at: node)
        return model
    }

    package func credentials(of node: NodeName, in variant: SettingsVariant) -> NodeCredentials {
        (variant == .saved ? saved : running)[node] ?? NodeCredentials()
    }

    private static func fact(_ answer: Answer, about link: Link, in variant: SettingsVariant) -> AuthenticationFact {
        AuthenticationFact(
            origin: link.origin,
            target: link.target,
            purpose: link.purpose,
            variant: variant,
            relation: link.relation,
            name: link.group,
            user: answer.user,
            result: answer.result,
            missing: answer.missing.isEmpty ? nil : answer.missing.joined(separator: " ")
        )
    }

    private static func permissions(
        for purpose: AuthenticationPurpose,
        from origin: NodeCredentials,
        on target: AccessControl
    )
        -> RequiredPermissions
    {
        switch purpose {
        case .replication, .client:
            .replication(usesDualChannel: origin.access.usesDualChannel && target.usesDualChannel)
        case .migration: .migration
        case .sentinelServer: .monitoring(by: origin.version)
        case .sentinelPeer: .voting
        }
    }

    // MARK: - Servers and clients

    /// A server or a client gives up if AUTH fails, even where it would need no password.
    private static func connect(with sent: SentCredentials, certificate: ClientCertificate, to target: AccessControl)
        -> Answer
    {
        switch sent.password {
        case .unknown: return Answer(result: .unknown)
        case .number, .incomparable: return target.authenticate(sent)
        case .unset:
            let answer = target.admit(certificate)
            // A user name has no effect without a password, so the password is what is missing.
            guard answer.result.isRefusal, let user = sent.userName, user != answer.user else { return answer }
            return Answer(result: .noPassword, user: user)
        }
    }

    /// A real attempt decides, but its error does not tell a wrong password from a missing or disabled user.
    private static func reconcile(_ predicted: Answer, withProbe probe: AuthenticationResult) -> Answer {
        // A denied PING follows a successful AUTH.
        if probe == .accepted || probe == .noPermission { return Answer(result: .accepted, user: predicted.user) }
        return [.unknownUser, .userOff].contains(predicted.result)
            ? predicted : Answer(result: probe, user: predicted.user)
    }

    // MARK: - Sentinels

    /// A Sentinel ignores the reply to AUTH, so after a failure it continues as a client that has sent none.
    private static func connectSentinel(
        with sent: SentCredentials,
        certificate: ClientCertificate,
        to target: AccessControl,
        needing required: RequiredPermissions
    ) -> Answer {
        if sent.password == .unset {
            return target.authorize(connect(with: sent, certificate: certificate, to: target), for: required)
        }
        let withoutAuth = target.authorize(target.admit(certificate), for: required)
        let authentication = target.authenticate(sent)
        if authentication.result.isRefusal {
            let isCause = withoutAuth.result.isRefusal && authentication.result != .noPasswordWanted
            return isCause ? authentication : withoutAuth
        }
        let withAuth = target.authorize(authentication, for: required)
        if authentication.result == .accepted, sent.password != .unknown { return withAuth }
        // AUTH may succeed or fail, so the answer is known only if both cases end alike.
        if withAuth.result.isRefusal, withoutAuth.result.isRefusal { return withAuth }
        let users = sent.userName.map { [$0] } ?? Array(target.users.keys)
        let isAlwaysAccepted =
            target.hasAllUsers && withoutAuth.result == .accepted
            && users.allSatisfy {
                target.authorize(Answer(result: .accepted, user: $0), for: required).result == .accepted
            }
        return Answer(result: isAlwaysAccepted ? .accepted : .unknown, user: sent.userName)
    }

    /// The servers that get the same credentials as the target of this link.
    private func siblings(of link: Link) -> [Pair] {
        let links =
            link.purpose == .sentinelServer && link.group != nil ? monitoredServers[link.origin]?[link.group] : nil
        return (links ?? [link]).map { Pair(origin: $0.origin, target: $0.target) }
    }

    /// Without the Sentinel's file, its open connections show the user, but not the password.
    private func sentCredentials(on link: Link, by sentinel: NodeCredentials) -> SentCredentials {
        if let configured = link.group.flatMap({ sentinel.toGroups[$0] }) { return configured }
        let users = siblings(of: link).compactMap { evidence.sentinelUsers[$0] }
        if let user = users.first(where: { $0 != AccessControl.defaultUser }) {
            return SentCredentials(user: .named(user))
        }
        return SentCredentials(user: users.isEmpty ? .unknown : .unset)
    }

    /// Completes a prediction from the Sentinel's open connections, and withdraws one that they contradict.
    private func reconcile(_ predicted: Answer, withConnectionsOf link: Link) -> Answer {
        let pair = Pair(origin: link.origin, target: link.target)
        let sentinel = credentials(of: link.origin, in: .running)
        let target = credentials(of: link.target, in: .running).access
        let isFailing = evidence.isFailing(pair, in: link.group)
        let openUser = evidence.sentinelUsers[pair]
        switch predicted.result {
        case .accepted:
            // Either the Sentinel's file was edited, or the connection is older than a correction on the server.
            return isFailing ? Answer(result: .unknown, user: predicted.user) : predicted
        case .noPermission:
            return predicted
        case .noPassword, .noPasswordWanted, .wrongPassword, .unknownUser, .userOff:
            // The server has accepted this Sentinel and has not changed since, so the Sentinel's file may be edited.
            let isContradicted = !isFailing && openUser != nil && evidence.unchangedServers.contains(link.target)
            return isContradicted ? Answer(result: .unknown, user: openUser) : predicted
        case .unknown:
            // Permissions also apply to the connections that are already open.
            let open = target.authorize(
                Answer(result: .unknown, user: openUser),
                for: .monitoring(by: sentinel.version)
            )
            if open.result.isRefusal { return open }
            // A server with the same user as one that rejects the Sentinel would reject a new connection, too.
            let failingSiblings = siblings(of: link).filter { evidence.isFailing($0, in: link.group) }
            let rejecting = failingSiblings.first {
                $0 == pair || target.treats(predicted.user, like: credentials(of: $0.target, in: .running).access)
            }
            guard let rejecting else { return predicted }
            let strangers = evidence.rejectedUsers[rejecting.target]?.subtracting(target.users.keys)
            if predicted.user == nil, target.hasAllUsers, let user = strangers?.min() {
                return Answer(result: .unknownUser, user: user)
            }
            return Answer(result: .wrongPassword, user: predicted.user)
        }
    }
}

extension AuthenticationFact {
    /// Whether a Sentinel can't get a vote or promote a replica, even over a connection that is already open.
    package var preventsFailover: Bool { Self.preventsFailover(missing: missing, isFailing: failing) }

    static func preventsFailover(missing: String?, isFailing: Bool) -> Bool {
        guard let missing else { return isFailing }
        // A failover can still happen without these permissions (Redis 6.2.6 to 8.8.0, Valkey 9.1.0).
        return !Set(missing.split(separator: " ")).isSubset(of: ["+ping", "+multi", "+publish"])
    }
}
