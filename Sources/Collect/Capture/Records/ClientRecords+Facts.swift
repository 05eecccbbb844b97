import ClusterModel
import Facts

extension ClientRecords {
    func addFacts(to summary: inout TrafficSummary, origin: CaptureOrigin) {
        summary.commands = (0..<Int32(statistics.count)).map { statistics[$0].pointee }
            .filter { !isOwn($0.conversation) }.map { command($0, origin: origin) }
        summary.totals = totals
        summary.slots = slots
        summary.keys = keys?.facts ?? []
        summary.keyPatterns = keys?.patternFacts ?? []
        summary.peers = (0..<Int32(conversations.count)).filter { !isOwn($0) }.map { peer($0) }
        // In a truncated capture, an unpaired request may have succeeded, and an unpaired error may belong to a probe.
        let isTruncated = summary.truncatedKinds.contains(.resp)
        let probes = KnownCommands.probes.union(isTruncated ? [name(CommandTable.unknown)] : [])
        let work = summary.commands.filter {
            (isTruncated ? $0.calls : $0.replies) > $0.errors && !KnownCommands.isPreliminary($0.command)
        }
        let lastWork = Dictionary(work.map { ($0.client, $0.lastFrame) }, uniquingKeysWith: max)
        summary.errors = errors.occurrences.map { key, seen in
            TrafficErrorFact(
                client: client(key.conversation),
                node: node(key.conversation),
                command: key.command == CommandTable.unknown && key.reason?.hasPrefix("max") == true
                    ? "(connect)" : name(key.command),
                code: key.code,
                reason: key.reason,
                count: seen.count,
                firstAt: seen.firstAt,
                lastAt: seen.lastAt,
                firstFrame: seen.firstFrame,
                lastFrame: seen.lastFrame,
                stream: seen.stream,
                seconds: seen.seconds,
                perSecond: seen.perSecond,
                isOptional: KnownCommands.optional.contains(name(key.command))
                    || probes.contains(name(key.command))
                        && lastWork[client(key.conversation), default: 0] > seen.firstFrame,
                denied: key.denied,
                user: key.user,
                message: errors.messages[key]
            )
        }.sorted { ($0.firstFrame, $0.code, $0.command) < ($1.firstFrame, $1.code, $1.command) }
        summary.actions = actions.all.map { action($0, origin: origin) }
        summary.sentinels = sentinels.facts(origin)
        summary.replicas = replicas.facts
        summary.redirects = errors.redirects.map { key, seen in
            var target = Self.hostAndPort(of: key.target)
            target.host = target.host.map { zoned($0, in: key.conversation) }
            let endpoint = target.host.flatMap { host in target.port.map { Endpoint(host: host, port: $0) } }
            return RedirectFact(
                client: client(key.conversation),
                node: node(key.conversation),
                kind: key.isAsk ? "ask" : "moved",
                slot: key.slot,
                target: endpoint?.description ?? key.target,
                count: seen.count,
                firstAt: seen.firstAt,
                lastAt: seen.lastAt,
                firstFrame: seen.firstFrame,
                lastFrame: seen.lastFrame,
                stream: seen.stream,
                seconds: seen.seconds,
                targetHost: target.host,
                targetPort: target.port,
                perSecond: seen.perSecond
            )
        }.sorted { ($0.firstFrame, $0.slot ?? -1) < ($1.firstFrame, $1.slot ?? -1) }
        summary.slotMaps = slotMapFacts
        summary.secrets = authentication.passwords.map { key, seen in
            ClearPasswordFact(
                client: client(key.conversation),
                node: node(key.conversation),
                command: name(key.command),
                count: seen.count,
                firstAt: seen.firstAt,
                lastAt: seen.lastAt,
                firstFrame: seen.firstFrame,
                lastFrame: seen.lastFrame,
                stream: seen.stream,
                seconds: seen.seconds,
                isLoopback: conversations[key.conversation].pointee.client.isLoopback
            )
        }.sorted { ($0.firstFrame, $0.command) < ($1.firstFrame, $1.command) }
        summary.logins = authentication.failures.map { key, seen in
            let client = client(key.conversation)
            return TrafficLoginFact(
                client: client,
                replica: key.replicaPort.map { Endpoint(host: client, port: $0).description },
                node: node(key.conversation),
                isReplica: key.isReplica,
                outcome: key.outcome.rawValue,
                count: seen.count,
                perSecond: seen.perSecond,
                firstAt: seen.firstAt,
                lastAt: seen.lastAt,
                firstFrame: seen.firstFrame,
                lastFrame: seen.lastFrame,
                stream: seen.stream,
                seconds: seen.seconds
            )
        }.sorted { ($0.firstFrame, $0.outcome) < ($1.firstFrame, $1.outcome) }
        summary.accessPatterns = accessPatterns.map { key, seen in
            TrafficPatternFact(
                client: client(key.conversation),
                node: node(key.conversation),
                accessPattern: key.accessPattern.rawValue,
                count: seen.count,
                firstFrame: seen.firstFrame,
                stream: seen.stream,
                seconds: seen.seconds
            )
        }.sorted { ($0.firstFrame, $0.accessPattern) < ($1.firstFrame, $1.accessPattern) }
        summary.slow = slow.all.sorted { $0.latency > $1.latency }.map { request in
            let ended = origin.seconds(request.moment.time)
            return SlowRequestFact(
                client: client(request.conversation),
                node: node(request.conversation),
                command: name(request.command),
                slot: request.slot == PendingRequest.noSlot ? nil : Int(request.slot),
                key: request.key,
                milliseconds: Double(request.latency) / 1e6,
                at: CaptureTime.text(request.moment.time),
                requestFrame: request.requestFrame,
                replyFrame: request.moment.frame,
                replyBytes: request.replyBytes,
                stream: Int(request.moment.stream),
                began: ended - Double(request.latency) / 1e9,
                ended: ended,
                beganAt: CaptureTime.text(request.moment.time - request.latency),
                unanswered: !request.isAnswered,
                isCheap: isCheap(request)
            )
        }
    }

    private func action(_ action: ActionRecords.Action, origin: CaptureOrigin) -> TrafficActionFact {
        let after = action.reads.map { before in
            let all = reads(at: conversations[action.conversation].pointee.node)
            return ReadCount(reads: all.reads - before.reads, misses: all.misses - before.misses)
        }
        return TrafficActionFact(
            client: client(action.conversation),
            node: node(action.conversation),
            command: name(action.command),
            name: action.arguments.name,
            value: action.arguments.value,
            target: action.arguments.target,
            subjectID: action.arguments.subjectID,
            user: action.arguments.user,
            isSentinel: action.isSentinel,
            refusal: action.refusal,
            at: CaptureTime.text(action.moment.time),
            frame: action.moment.frame,
            stream: Int(action.moment.stream),
            seconds: origin.seconds(action.moment.time),
            readsBefore: action.reads?.reads,
            missesBefore: action.reads?.misses,
            readsAfter: after?.reads,
            missesAfter: after?.misses
        )
    }

    private func client(_ conversation: Int32) -> String { conversations[conversation].pointee.client.text }

    private func node(_ conversation: Int32) -> String {
        conversations.nodes[Int(conversations[conversation].pointee.node)].pointee.key.text
    }

    /// An address in a server's reply belongs to that server's zone.
    private func zoned(_ host: String, in conversation: Int32) -> String {
        let zone = conversations.nodes[Int(conversations[conversation].pointee.node)].pointee.key.address.zone
        return zone == 0 || IPAddress(host) == nil ? host : "\(host)%\(zone)"
    }

    private var slotMapFacts: [TrafficSlotMapFact] {
        slotMaps.targets.map { key, seen in
            let host = zoned(key.target.host, in: key.conversation)
            return TrafficSlotMapFact(
                client: client(key.conversation),
                node: node(key.conversation),
                target: host.isEmpty || host == "?" ? nil : Endpoint(host: host, port: key.target.port).description,
                targetHost: host,
                targetPort: key.target.port,
                coveredSlots: slotMaps.covered[key.conversation] ?? 0,
                count: seen.count,
                firstFrame: seen.firstFrame,
                lastFrame: seen.lastFrame,
                stream: seen.stream
            )
        }.sorted { ($0.firstFrame, $0.targetHost, $0.targetPort) < ($1.firstFrame, $1.targetHost, $1.targetPort) }
    }

    private func isCheap(_ request: SlowRequest) -> Bool {
        let command = commands.compactTraits(request.command)
        let sizes = (0..<Int32(statistics.count)).map { statistics[$0].pointee }
            .filter { $0.conversation == request.conversation && $0.command == request.command }
            // For an unanswered request, assume the largest reply seen for this command.
            .map { $0.largestRequest + (request.isAnswered ? request.replyBytes : $0.largestReply) }
        return CommandCost.isBelow(request.latency, command: command, bytes: sizes.max() ?? 0)
    }

    private func command(_ statistic: CommandStatistic, origin: CaptureOrigin) -> TrafficCommandFact {
        let traits = commands.traits[Int(statistic.command)]
        let times = Latencies(statistic, histogram: statistic.histogram)
        return TrafficCommandFact(
            client: client(statistic.conversation),
            node: node(statistic.conversation),
            command: traits.name,
            writes: traits.writes,
            isDangerous: traits.isDangerous,
            calls: statistic.calls,
            replies: statistic.replies,
            errors: statistic.errors,
            misses: statistic.misses,
            requestBytes: statistic.requestBytes,
            replyBytes: statistic.replyBytes,
            largestRequest: statistic.largestRequest,
            largestReply: statistic.largestReply,
            largestReplyFrame: statistic.largestReplyFrame,
            timed: statistic.timed,
            meanMicroseconds: times.mean,
            p50: times.percentile(0.5),
            p90: times.percentile(0.9),
            p99: times.percentile(0.99),
            p999: times.percentile(0.999),
            maximum: times.maximum,
            maximumFrame: times.maximumFrame,
            firstAt: CaptureTime.text(statistic.firstTime),
            lastAt: CaptureTime.text(statistic.lastTime),
            lastSeconds: origin.seconds(statistic.lastTime),
            firstFrame: statistic.firstFrame,
            lastFrame: statistic.lastFrame,
            stream: Int(statistic.firstStream),
            lastSuccessAt: CaptureTime.textIfKnown(statistic.lastSuccessTime)
        )
    }

    /// Each command over all clients and nodes.
    private var totals: [TrafficTotalFact] {
        var sums: [UInt16: CommandStatistic] = [:]
        let all = (0..<Int32(statistics.count)).map { statistics[$0].pointee }
        for statistic in all where !isOwn(statistic.conversation) {
            sums[statistic.command, default: .total(of: statistic.command)].add(
                statistic
            )
        }
        defer { for sum in sums.values { sum.histogram?.free() } }
        return sums.sorted { $0.key < $1.key }.map { command, sum in
            let times = Latencies(sum, histogram: sum.histogram)
            return TrafficTotalFact(
                command: name(command),
                calls: sum.calls,
                replies: sum.replies,
                errors: sum.errors,
                requestBytes: sum.requestBytes,
                replyBytes: sum.replyBytes,
                meanMicroseconds: times.mean,
                p50: times.percentile(0.5),
                p90: times.percentile(0.9),
                p99: times.percentile(0.99),
                p999: times.percentile(0.999),
                maximum: times.maximum,
                maximumFrame: times.maximumFrame
            )
        }
    }

    /// Latencies of a command in microseconds; all unknown if none was measured.
    private struct Latencies {
        let mean: Double?
        let maximum: Double?
        let maximumFrame: Int?
        private let histogram: Histogram?

        init(_ statistic: CommandStatistic, histogram: Histogram?) {
            let isKnown = statistic.timed > 0
            mean = isKnown ? Double(statistic.latencySum) / Double(statistic.timed) / 1000 : nil
            maximum = isKnown ? Double(statistic.latencyMaximum) / 1000 : nil
            maximumFrame = isKnown ? statistic.latencyMaximumFrame : nil
            self.histogram = histogram
        }

        func percentile(_ share: Double) -> Double? {
            guard let maximum else { return nil }
            return histogram?.percentile(share).map { min(Double($0) / 1000, maximum) }
        }
    }

    private var slots: [TrafficSlotFact] {
        var list: [TrafficSlotFact] = []
        for index in 0..<conversations.nodes.count {
            let node = conversations.nodes[index].pointee
            let name = node.key.text
            for (slot, load) in node.loads {
                list.append(
                    TrafficSlotFact(
                        node: name,
                        slot: slot,
                        reads: Int(load.reads),
                        writes: Int(load.writes),
                        tagged: Int(load.tagged),
                        bytes: load.bytes
                    )
                )
            }
        }
        return list
    }

    private func peer(_ number: Int32) -> TrafficPeerFact {
        let conversation = conversations[number].pointee
        return TrafficPeerFact(
            client: conversation.client.text,
            node: node(number),
            connections: conversation.connections,
            shortLived: conversation.shortLived,
            resets: conversation.resets,
            commands: conversation.commands,
            redirects: conversation.redirects,
            mapReads: conversation.mapReads
        )
    }

    /// Host and port of `host:port`; the host may be empty or `?`, and an IPv6 address has no brackets here.
    private static func hostAndPort(of target: String) -> (host: String?, port: Int?) {
        guard let colon = target.lastIndex(of: ":") else { return (nil, nil) }
        let host = target[..<colon]
        return (host.isEmpty || host == "?" ? nil : String(host), Int(target[target.index(after: colon)...]))
    }
}
