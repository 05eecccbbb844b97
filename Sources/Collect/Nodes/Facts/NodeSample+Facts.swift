import ClusterModel
package import Facts
import Foundation
import Samples

extension NodeSample {
    var fact: NodeFact {
        let version = info.flatMap { ServerVersion(info: $0) }
        let own = nodes?.myself
        let ports = ports
        return NodeFact(
            node: name,
            host: endpoint.host,
            port: endpoint.port,
            id: id?.text,
            state: state.rawValue,
            detail: detail,
            seed: isSeed,
            connectMilliseconds: connectMilliseconds,
            replyMilliseconds: replyMilliseconds,
            flavour: version?.flavour.rawValue,
            version: version.map { "\($0.major).\($0.minor).\($0.patch)" },
            versionNumber: version?.number,
            rdbVersion: version?.rdbVersion,
            clusterEnabled: info?.integer("cluster_enabled").map { $0 == 1 }
                ?? (nodes != nil || clusterInfo?.state != nil ? true : isSentinel ? false : nil),
            role: role,
            authRequired: authRequired,
            knownNodes: clusterInfo?.knownNodes ?? nodes?.nodes.count
                ?? (isOutsideCluster ? neighbours.count + 1 : nil),
            slotsOwned: own?.slots.count ?? (clusterInfo?.slotsAssigned == 0 ? 0 : nil),
            keys: keys,
            uptimeSeconds: info?.integer("uptime_in_seconds"),
            configFile: info?["config_file"],
            busPort: busEndpoint?.port,
            listeningBusPort: listeningBusPort,
            plainPort: ports.plain,
            tlsPort: ports.tls,
            nodeTimeoutMilliseconds: nodeTimeout,
            user: details?.user,
            shardID: details?.shardID,
            commandCount: details?.commandCount,
            service: service,
            tlsFailure: tlsFailure,
            forwarded: details?.isForwarded,
            origin: origin,
            obstacle: obstacle
        )
    }

    /// The cloud service that runs it, if one does.
    package var service: String? { ManagedService.name(requestedEndpoint.host, info: info) }

    private var role: Role? {
        if isSentinel { return .sentinel }
        if let own = nodes?.myself { return own.isReplica ? .replica : .master }
        return info?.role
    }

    var nodeTimeout: Int? { config?["cluster-node-timeout"]?.text.flatMap { Int($0) } }

    /// The key count of all databases; nil if pasted INFO lists none, since the section may just be missing.
    private var keys: Int? {
        guard let databases = info?.databases, origin != .pasted || !databases.isEmpty else { return nil }
        return databases.values.reduce(0) { $0.plus($1) }
    }

    var infoFacts: [InfoFact] {
        let name = name
        // Entries come section by section.
        var section = (title: "", key: "")
        let extraSections = details.map { $0.commandStats + $0.tlsInfo } ?? []
        return ((info?.entries ?? []) + extraSections).map { entry in
            if entry.section != section.title { section = (entry.section, entry.section.lowercased()) }
            return InfoFact(node: name, section: section.key, field: entry.field, value: entry.value)
        }
    }

    var clusterInfoFact: ClusterInfoFact? {
        guard let info = clusterInfo, let state = info.state else { return nil }
        return ClusterInfoFact(
            node: name,
            state: state,
            slotsAssigned: info.slotsAssigned ?? 0,
            slotsOk: info.slotsOk ?? 0,
            slotsPfail: info.slotsPfail ?? 0,
            slotsFail: info.slotsFail ?? 0,
            knownNodes: info.knownNodes ?? 0,
            size: info.size ?? 0,
            currentEpoch: Int(info.currentEpoch ?? 0),
            myEpoch: Int(info.myEpoch ?? 0),
            messagesSent: info.others["cluster_stats_messages_sent"].flatMap { Int($0) },
            publishSent: info.others["cluster_stats_messages_publish_sent"].flatMap { Int($0) },
            linksOverLimit: info.others["total_cluster_links_buffer_limit_exceeded"].flatMap { Int($0) },
            votesAsked: info.others["cluster_stats_messages_auth-req_sent"].flatMap { Int($0) } ?? 0,
            votesGiven: info.others["cluster_stats_messages_auth-ack_sent"].flatMap { Int($0) } ?? 0,
            messagesReceived: info.others["cluster_stats_messages_received"].flatMap { Int($0) },
            manualFailovers: info.others["cluster_stats_messages_mfstart_sent"].flatMap { Int($0) } ?? 0,
            sawFailure: ["sent", "received"].contains { info.others["cluster_stats_messages_fail_\($0)"] != nil }
        )
    }

    var clockFact: ClockFact? {
        guard let clockMilliseconds, let localMilliseconds else { return nil }
        return ClockFact(
            node: name,
            unixSeconds: Int(clockMilliseconds / 1000),
            skewMilliseconds: Int(clockMilliseconds.minus(localMilliseconds)),
            uncertaintyMilliseconds: Int(((replyMilliseconds ?? 0) / 2).rounded(.up))
        )
    }

    func secretFacts(_ numbers: inout SecretOrdinals) -> [SecretFact] {
        (config?.secrets ?? []).map { setting, secret in
            let place = settingLocation?(setting)
            return SecretFact(
                node: name,
                name: setting,
                isSet: !secret.isEmpty,
                valueNumber: numbers.ordinal(ofPassword: secret),
                file: place?.file,
                line: place?.line
            )
        }
    }

    var openHalves: [OpenHalfFact] {
        (nodes?.myself?.openSlots ?? []).map {
            OpenHalfFact(node: name, slot: $0.slot, direction: $0.direction.rawValue, peerID: $0.peer.text)
        }
    }

    /// Pings of this node that have been pending for a second or longer.
    ///
    /// - Parameter names: addresses of the nodes that responded.
    func silences(_ names: [NodeID: NodeName]) -> [BusSilenceFact] {
        guard let clock = clockMilliseconds else { return [] }
        let name = name
        let lastingAge = nodeTimeout.map { Int64(max($0.times(3), 5000)) }
        return (nodes?.awaitingPong ?? []).compactMap { line in
            guard clock.minus(line.pingSent) >= 1000 else { return nil }
            let subject = names[line.id] ?? line.endpoint.map(NodeName.init) ?? NodeName(withoutAddress: line.id)
            return BusSilenceFact(
                observer: name,
                node: subject,
                pingAgeMilliseconds: Int(clock.minus(line.pingSent)),
                pongAgeMilliseconds: line.pongReceived > 0 ? Int(clock.minus(line.pongReceived)) : nil,
                lasting: lastingAge.map { clock.minus(line.pingSent) > $0 }
            )
        }
    }

    /// Collectors that a stopped server's files can replace.
    package static let answeredByFiles: [CollectorName] = [.clusterNodes, .config, .aclUsers]

    var collectionFacts: [CollectionFact] {
        if origin == .pasted { return pastedCollections }
        if settingLocation != nil {
            return (Self.answeredByFiles + (isSentinel ? [.sentinel] : [])).map { collector in
                let isKnown = collector != .clusterNodes || nodes != nil
                return CollectionFact(node: name, collector: collector, status: isKnown ? .ok : .notAsked)
            }
        }
        let connect = CollectionFact(
            node: name,
            collector: .connect,
            status: state.collectionStatus,
            milliseconds: connectMilliseconds,
            detail: detail
        )
        guard state == .answered || info != nil else { return [connect] }
        var asked: [CollectionFact] = NodeQuery.allCases.compactMap { query in
            guard let collector = query.collector else { return nil }
            if unansweredQueries.contains(query) { return missingReply(to: collector) }
            let refusal = refusals[collector]
            var status = refusal.map { CollectionStatus(refusal: $0) } ?? .ok
            // On a Sentinel, an unknown command is unsupported, not renamed.
            if refusal != nil, isSentinel { status = .unsupported }
            // A standalone server has no cluster data, so a denial leaves no gap.
            if isOutsideCluster, [.clusterNodes, .clusterInfo].contains(query), status == .denied {
                status = .unsupported
            }
            return CollectionFact(
                node: name,
                collector: collector,
                status: status,
                milliseconds: replyMilliseconds,
                detail: refusal
            )
        }
        if sentinel?.hasMissingReplies == true {
            asked.append(missingReply(to: .sentinel))
        } else if isSentinel {
            let refusal = sentinel?.refusal
            asked.append(
                CollectionFact(
                    node: name,
                    collector: .sentinel,
                    status: refusal.map { CollectionStatus(refusal: $0) } ?? .ok,
                    detail: refusal
                )
            )
        }
        return [connect] + asked
    }

    /// Returns the record of a query whose reply was late, or was lost with the connection.
    private func missingReply(to collector: CollectorName) -> CollectionFact {
        CollectionFact(
            node: name,
            collector: collector,
            status: .timedOut,
            detail: "\(name) stopped responding during the scan. Scan again, or use a longer --timeout."
        )
    }

    func certificateFact(now: Date) -> CertificateFact? {
        certificate.map { certificate in
            let end = Date(timeIntervalSince1970: Double(certificate.expiry))
            return CertificateFact(
                node: name,
                validUntil: end.formatted(.iso8601),
                daysLeft: Int((end.timeIntervalSince(now) / 86_400).rounded(.down)),
                clientAuth: certificate.allowsClientAuthentication,
                commonName: certificate.commonName
            )
        }
    }
}

// MARK: - Sentinel facts

extension NodeSample {
    func sentinelFact() -> SentinelFact? {
        guard isSentinel, let info else { return nil }
        return SentinelFact(
            node: name,
            id: sentinel?.id,
            masters: info.integer("sentinel_masters") ?? 0,
            tilt: info.integer("sentinel_tilt").map { $0 != 0 },
            tiltSeconds: info.integer("sentinel_tilt_since_seconds").flatMap { $0 < 0 ? nil : $0 },
            runningScripts: info.integer("sentinel_running_scripts"),
            queuedScripts: info.integer("sentinel_scripts_queue_length")
        )
    }

    func sentinelMasterFacts(_ names: NodeNames) -> [SentinelMasterFact] {
        (sentinel?.masters ?? []).compactMap { master in
            let line = master.line
            guard let advertised = line.endpoint, let title = line.text("name") else { return nil }
            return SentinelMasterFact(
                node: name,
                name: title,
                master: line.node ?? names.name(of: advertised, by: self),
                host: advertised.host,
                port: advertised.port,
                flags: line.text("flags") ?? "",
                down: line.hasFlag("s_down"),
                agreedDown: line.hasFlag("o_down"),
                roleReported: line.text("role-reported"),
                quorum: line.integer("quorum"),
                sentinels: line.integer("num-other-sentinels")?.plus(1),
                replicas: line.integer("num-slaves") ?? 0,
                hasQuorum: master.hasQuorum,
                quorumWord: master.quorumReply,
                downAfterMilliseconds: line.integer("down-after-milliseconds"),
                failoverTimeoutMilliseconds: line.integer("failover-timeout"),
                parallelSyncs: line.integer("parallel-syncs"),
                configEpoch: line.integer("config-epoch"),
                failoverState: line.text("failover-state"),
                replyAgeMilliseconds: line.integer("last-ping-reply"),
                okReplyAgeMilliseconds: line.integer("last-ok-ping-reply"),
                downMilliseconds: line.integer("s-down-time"),
                notificationScript: line.text("notification-script"),
                reconfigurationScript: line.text("client-reconfig-script"),
                mayLackReplicas: origin == .predicted ? line.integer("num-slaves") == nil : nil
            )
        }
    }

    func sentinelReplicaFacts(_ names: NodeNames) -> [SentinelReplicaFact] {
        (sentinel?.masters ?? []).flatMap { master in
            master.replicas.compactMap { line in
                guard let advertised = line.endpoint else { return nil }
                let followed = line.text("master-host").flatMap { host in
                    line.integer("master-port").map { Endpoint(host: host, port: $0) }
                }
                let claimsMasterRole = line.text("role-reported") == "master"
                return SentinelReplicaFact(
                    node: name,
                    name: master.line.text("name") ?? "",
                    replica: line.node ?? names.name(of: advertised, by: self),
                    host: advertised.host,
                    master: followed.flatMap { $0.port == 0 || $0.host == "?" ? nil : names.name(of: $0, by: self) },
                    down: line.hasFlag("s_down"),
                    linkStatus: line.text("master-link-status"),
                    priority: line.integer("slave-priority"),
                    offset: line.integer("slave-repl-offset"),
                    heard: line.text("runid").map { !$0.isEmpty },
                    linkDownMilliseconds: line.integer("master-link-down-time"),
                    replyAgeMilliseconds: line.integer("last-ping-reply"),
                    okReplyAgeMilliseconds: line.integer("last-ok-ping-reply"),
                    masterRoleMilliseconds: claimsMasterRole ? line.integer("role-reported-time") : nil
                )
            }
        }
    }

    func sentinelPeerFacts(_ names: NodeNames) -> [SentinelPeerFact] {
        (sentinel?.masters ?? []).flatMap { master in
            master.sentinels.compactMap { line in
                guard let advertised = line.endpoint else { return nil }
                return SentinelPeerFact(
                    node: name,
                    name: master.line.text("name") ?? "",
                    peer: line.node ?? names.name(of: advertised, by: self),
                    peerID: line.text("runid"),
                    down: line.hasFlag("s_down"),
                    helloAgeMilliseconds: line.integer("last-hello-message"),
                    repliesWithError: line.repliesWithError
                )
            }
        }
    }
}

// MARK: - Facts from the second batch

extension NodeSample {
    /// Writes second-batch facts, except those about other nodes; passwords and code become numbers.
    func writeDetails(to writer: borrowing FactWriter, numbers: inout SampleOrdinals) throws {
        guard let details else { return }
        try writer.add(details.clients)
        try writer.add(details.slowEntries)
        try writer.add(details.latencyEvents)
        try writer.add(
            details.users.map {
                ACLUserFact(
                    $0,
                    node: name,
                    origin: "live",
                    numbers: &numbers.passwords,
                    ruleOrdinals: &numbers.aclRules
                )
            }
        )
        for user in details.users {
            try writer.add(ACLPasswordFact.all(of: user, node: name, origin: "live", numbers: &numbers.passwords))
        }
        if let (user, password) = details.peerCredentials {
            let credential = SentinelCredentialFact(
                node: name,
                origin: "live",
                user: user.isEmpty ? nil : user,
                isSet: !password.isEmpty,
                valueNo: numbers.passwords.ordinal(ofPassword: password)
            )
            try writer.add([credential])
        }
        try writer.add(details.modules)
        try writer.add(details.missingCommands)
        try writer.add(
            details.libraries.map { library in
                FunctionLibraryFact(
                    node: name,
                    name: library.name,
                    engine: library.engine,
                    functions: library.functions,
                    codeNo: numbers.functionCode.ordinal(of: library.code)
                )
            }
        )
        try writer.add(details.slotStats)
        try writer.add(details.slotMigrations)
    }

    /// The outcome of each second-batch query, including unsupported ones.
    var detailCollectionFacts: [CollectionFact] {
        guard state == .answered, settingLocation == nil, origin != .pasted else { return [] }
        return DetailQuery.allCases.compactMap { query in
            guard let collector = query.collector else { return nil }
            if details?.unansweredQueries.contains(query) == true { return missingReply(to: collector) }
            let (status, detail) = detailStatus(query)
            return CollectionFact(node: name, collector: collector, status: status, detail: detail)
        }
    }

    private func detailStatus(_ query: DetailQuery) -> (CollectionStatus, String?) {
        guard let details, query.applies(toSentinel: isSentinel) else { return (.notAsked, nil) }
        guard details.sentQueries.contains(query) else {
            let nodeCount = nodes?.nodes.count ?? 0
            switch query {
            case _ where nodes == nil && query.isAboutCluster:
                return (.unsupported, "the server is not in cluster mode")
            case .clientList where hasTooManyClientsToList:
                return (.notAsked, "the node has more than \(DetailQuery.clientLimit) clients")
            case .clusterSlots, .clusterShards: return (.notAsked, nil)
            case .busLinks where nodeCount > LargeReplyQuotas.smallCluster: return (.notAsked, nil)
            default: return (.unsupported, "this server version does not support the command")
            }
        }
        guard let refusal = details.refusals[query] else { return (.ok, nil) }
        // A Sentinel's users are usually limited to SENTINEL commands, and a scan is complete without its ACL.
        return (isSentinel ? .unsupported : CollectionStatus(refusal: refusal), refusal)
    }
}

extension NodeSample {
    /// The collection status of a pasted node; commands without a pasted reply count as not asked.
    var pastedCollections: [CollectionFact] {
        let found: [CollectorName: Bool] = [
            .connect: true, .info: info != nil, .config: config != nil, .clusterNodes: nodes != nil,
            .clusterInfo: clusterInfo != nil, .clusterSlots: details?.advertisedEndpoints.isEmpty == false,
            .sentinel: sentinel != nil,
        ]
        let read = (details?.sentQueries ?? []).map(\.collector)
        return CollectorName.live.filter { $0 != .sentinel || sentinel != nil }.map {
            CollectionFact(node: name, collector: $0, status: found[$0] == true || read.contains($0) ? .ok : .notAsked)
        }
    }
}
