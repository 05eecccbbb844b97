import ClusterModel
package import Facts

/// The facts extracted from captures, without any packet bytes.
package struct TrafficSummary: Sendable {
    package let files: [CaptureFile]
    /// How reliable the other facts are.
    package internal(set) var quality: CaptureQualityFact
    package internal(set) var flows: [FlowFact] = []
    package internal(set) var commands: [TrafficCommandFact] = []
    package internal(set) var totals: [TrafficTotalFact] = []
    package internal(set) var slots: [TrafficSlotFact] = []
    /// The hottest keys, if the user wants key names.
    package internal(set) var keys: [TrafficKeyFact] = []
    package internal(set) var keyPatterns: [TrafficKeyPatternFact] = []
    package internal(set) var intervals: [TrafficIntervalFact] = []
    package internal(set) var stalls: [TrafficStallFact] = []
    package internal(set) var peers: [TrafficPeerFact] = []
    package internal(set) var errors: [TrafficErrorFact] = []
    package internal(set) var actions: [TrafficActionFact] = []
    package internal(set) var sentinels: [TrafficSentinelFact] = []
    package internal(set) var replicas: [TrafficReplicaFact] = []
    package internal(set) var redirects: [RedirectFact] = []
    package internal(set) var slotMaps: [TrafficSlotMapFact] = []
    package internal(set) var secrets: [ClearPasswordFact] = []
    package internal(set) var attempts: [ConnectFailureFact] = []
    package internal(set) var logins: [TrafficLoginFact] = []
    package internal(set) var accessPatterns: [TrafficPatternFact] = []
    package internal(set) var unknownProtocols: [TrafficUnparsedFact] = []
    package internal(set) var slow: [SlowRequestFact] = []
    package internal(set) var outages: [TrafficOutageFact] = []
    package internal(set) var resyncs: [ResyncFact] = []
    package internal(set) var busNodes: [BusNodeFact] = []
    package internal(set) var busMessages: [BusMessageFact] = []
    package internal(set) var busGossip: [BusGossipFact] = []
    package internal(set) var elections: [BusElectionFact] = []
    package internal(set) var collisions: [BusCollisionFact] = []
    package internal(set) var events: [TrafficEventFact] = []
    package internal(set) var busLags: [BusLagFact] = []
    package internal(set) var busConflicts: [BusSlotClaimFact] = []
    /// Nil if no full cluster bus header was captured.
    package internal(set) var busCoverage: BusCoverageFact?
    var truncatedKinds: Set<Flow.Kind> = []
    /// For each stall, the packet times that are needed to recognize it.
    var stallPeriods: [Range<UInt64>] = []

    init(files: [CaptureFile], quality: CaptureQualityFact) {
        self.files = files
        self.quality = quality
    }

    /// Adds all facts to the store.
    ///
    /// - Parameter isAlone: the capture is the only source, so node and file facts are unknown.
    package func write(to store: FactStore, isAlone: Bool = true) throws {
        try store.add { writer in
            try writer.add([quality])
            try writer.add(files.map(\.fact))
            try writer.add(flows)
            try writer.add(commands)
            try writer.add(totals)
            try writer.add(slots)
            try writer.add(keys)
            try writer.add(keyPatterns)
            try writer.add(intervals)
            try writer.add(stalls)
            try writer.add(peers)
            try writer.add(errors)
            try writer.add(actions)
            try writer.add(sentinels)
            try writer.add(replicas)
            try writer.add(redirects)
            try writer.add(slotMaps)
            try writer.add(secrets)
            try writer.add(attempts)
            try writer.add(slow)
            try writer.add(outages)
            try writer.add(resyncs)
            try writer.add(busNodes)
            try writer.add(busMessages)
            try writer.add(busGossip)
            try writer.add(events)
            try writer.add(logins)
            try writer.add(accessPatterns)
            try writer.add(unknownProtocols)
            try writer.add(busLags)
            try writer.add(busConflicts)
            if let busCoverage { try writer.add([busCoverage]) }
            try writer.add(elections)
            try writer.add(collisions)
            try writer.add(isAlone ? collection(isAlone: true) + skippedCollectors : collection(isAlone: false))
        }
    }
}

extension CaptureFile {
    fileprivate var fact: CaptureFileFact {
        CaptureFileFact(
            file: name,
            frames: frames,
            bytes: bytes,
            interfaces: interfaces,
            snapLength: snapLength == 0 ? nil : snapLength,
            dropped: reportedDrops,
            unusable: unusable,
            problem: failure?.description,
            parts: parts,
            clockShift: Double(clockShift) / 1e9
        )
    }
}

/// Records which kinds of traffic the capture lacks, so that rules which need them are not reported as passed.
extension TrafficSummary {
    /// - Parameter isAlone: the capture is the only source, so the scan is incomplete if it is unreadable.
    func collection(isAlone: Bool) -> [CollectionFact] {
        let name = files.first?.name ?? ""
        let read = files.map { file in
            CollectionFact(
                node: NodeName(file.name),
                collector: .capture,
                status: file.frames > 0 ? .ok : .unreachable,
                detail: file.failure?.description
            )
        }
        var clients = Self.fact(name, collector: .captureClients, missing: unreadableReason ?? missingClients)
        if isAlone, unreadableReason != nil { clients.status = .unreachable }
        let hidden = clients.status == .ok && isMostlyEncrypted
        let partly = "most connections to the nodes use TLS, which can't be decoded"
        return read + (hidden ? [Self.fact("TLS", collector: .captureClients, missing: partly)] : [])
            + [
                clients,
                Self.fact(name, collector: .captureBus, missing: unreadableReason ?? missingBus),
                Self.fact(name, collector: .captureReplication, missing: unreadableReason ?? missingReplication),
            ]
            + truncatedCollectors.map {
                CollectionFact(
                    node: NodeName(standIn: .truncatedPackets),
                    collector: $0,
                    status: .unreachable,
                    detail: Self.truncationReason
                )
            }
    }

    private static let truncationReason = "the snap length truncated packets: capture with tcpdump -s 0"

    /// The kinds of traffic in which the snap length may have cut off evidence.
    private var truncatedCollectors: [CollectorName] {
        guard quality.cutFrames > 0, unreadableReason == nil else { return [] }
        let isUnidentified = truncatedKinds.contains(.unknown) || quality.cutHeaders > 0
        // A replica begins as a client.
        let sources: KeyValuePairs<CollectorName, [Flow.Kind]> = [
            .captureClients: [.resp], .captureBus: [.bus], .captureReplication: [.resp, .replication],
        ]
        return sources.filter { isUnidentified || !truncatedKinds.isDisjoint(with: $0.value) }.map(\.key)
    }

    /// A capture provides no node or file facts.
    var skippedCollectors: [CollectionFact] {
        (CollectorName.live + CollectorName.files).map {
            CollectionFact(node: NodeName(files.first?.name ?? ""), collector: $0, status: .notAsked)
        }
    }

    private static func fact(_ name: String, collector: CollectorName, missing: String?) -> CollectionFact {
        CollectionFact(
            node: NodeName(name),
            collector: collector,
            status: missing == nil ? .ok : .unsupported,
            detail: missing
        )
    }

    /// Why no Redis traffic could be read, and how to capture some; nil if there is any.
    package var unreadableReason: String? {
        guard quality.respConnections + quality.busMessages + quality.replicationConnections == 0 else { return nil }
        let ports = "'tcp portrange 7000-7005 or tcp portrange 17000-17005'"
        let command = "on a node, with its client and bus ports: tcpdump -i any -s 0 -w redis.pcap \(ports)"
        let encrypted = quality.encryptedFrames ?? 0
        let unknown = quality.unknownFrames ?? 0
        let reason =
            if quality.frames == 0 {
                "no frame matches the filter. Change it, or capture \(command)"
            } else if quality.tlsConnections > 0 {
                "its connections use TLS, so only times and sizes are known. To see commands and errors, scan the "
                    + "nodes: rcdoctor scan --tls HOST:PORT"
            } else if (quality.ownConnections ?? 0) > 0 {
                "only rcdoctor's own connections were captured. While clients are active, capture \(command)"
            } else if encrypted > 0 {
                "the traffic is encrypted by IPsec or WireGuard. Capture inside the tunnel, \(command)"
            } else if quality.cutFrames * 2 > quality.frames || quality.cutHeaders * 2 > quality.frames {
                "its frames are truncated. Capture complete packets \(command)"
            } else if let otherPorts = quality.otherPorts {
                "its connections appear to belong to other services (ports \(otherPorts)). Capture \(command)"
            } else if quality.unknownLinks > 0 {
                "its link type is not supported. Capture \(command)"
            } else if unknown * 2 > quality.frames {
                "most frames could not be decoded. Capture \(command)"
            } else {
                "no connection carries requests or bus messages. Capture \(command)"
            }
        return "the capture has no readable Redis traffic: \(reason)"
    }

    /// Whether the servers' hosts have more TLS than plain-text client traffic, which may then be only monitoring.
    private var isMostlyEncrypted: Bool {
        func host(_ flow: FlowFact) -> String? { Endpoint(flow.server)?.host }
        let readable = flows.filter { $0.kind == "resp" }
        let hosts = Set(readable.compactMap(host))
        let encrypted = flows.filter { $0.kind == "tls" && hosts.contains(host($0) ?? "") }
        return encrypted.reduce(0) { $0 + $1.packets } > readable.reduce(0) { $0 + $1.packets }
    }

    private var missingClients: String? {
        if quality.respConnections == 0, quality.commands == 0, logins.isEmpty {
            return quality.tlsConnections > 0
                ? "clients use TLS, which can't be decoded" : "the capture has no client connections"
        }
        let isOneSided = !flows.contains { $0.kind == "resp" && !$0.isOneSided }
        return isOneSided && quality.respConnections > 0
            ? "the capture has only one direction of the client connections" : nil
    }

    private var missingBus: String? {
        if quality.busMessages == 0 {
            if truncatedKinds.contains(.bus) { return Self.truncationReason }
            if quality.tlsConnections > 0 {
                return "the capture has no cluster bus traffic that can be decoded, because TLS is in use"
            }
            return "the capture has no cluster bus traffic. Include the bus ports (client port + 10000), for example "
                + "tcpdump 'tcp portrange 7000-7005 or tcp portrange 17000-17005'"
        }
        let isCut = quality.busDamaged * 4 > quality.busMessages
        if isCut || !busNodes.isEmpty && !busNodes.contains(where: { $0.role != nil }) {
            return quality.cutFrames > 0
                ? Self.truncationReason
                : "bus packets are missing: dropped by the network or by the capture"
        }
        return nil
    }

    private var missingReplication: String? {
        resyncs.isEmpty && quality.replicationConnections == 0
            ? "the capture has no readable connection between a replica and its master" : nil
    }
}
