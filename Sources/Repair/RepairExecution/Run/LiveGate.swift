import ClusterModel
import Deployment
import Examination
import Facts
import Gate
import Hosts
import Platform
import RESP
import RepairPlanning
import Samples

/// Evaluates the gate right before a step, with fresh replies from the nodes that the step affects.
actor LiveGate {
    private let connections: RepairConnections
    private var gate: Gate
    private let hosts: HostSample
    /// When the nodes responded to the scan; the times in `DataCopy` are relative to this instant.
    private var scanTime: ContinuousClock.Instant

    init(connections: RepairConnections, examination: Examination) {
        self.connections = connections
        hosts = examination.hosts
        gate = Self.gate(for: examination)
        scanTime = examination.answeredAt ?? connections.clock.now
    }

    private static func gate(for examination: Examination) -> Gate {
        var gate = Gate(examination)
        gate.isBeginning = false
        return gate
    }

    /// Switches to a newer scan, which has read the files of stopped nodes again.
    func use(_ examination: Examination) {
        gate = Self.gate(for: examination)
        scanTime = examination.answeredAt ?? connections.clock.now
    }

    /// Reads the modes of the files that an action is about to replace.
    func fileModes(before action: Action, on node: NodeName) async -> FileModes {
        await FileModes(for: gate.evaluate(action, on: node), hosts: hosts, connections: connections)
    }

    /// Queries the nodes that a step affects, counts the keys in its slots, and returns the gate's new verdict.
    func evaluate(_ step: RepairStep) async -> Gate.Verdict {
        let action = step.action
        let node = step.node
        var verdict = Gate.Verdict()
        // Nodes reply at different times, so query again if a node has just changed its role.
        for attempt in 0..<2 {
            if attempt > 0 { await connections.clock.wait(for: .milliseconds(300)) }
            await refresh(gate.nodesToRefresh(for: action, on: node))
            await countKeys(for: action, on: node)
            verdict = gate.evaluate(step)
            if !verdict.mayLoseData { break }
        }
        return verdict
    }

    /// Throws if CLUSTER FORGET would leave slots without an owner in the node's view.
    ///
    /// - Parameter successor: see `RepairStep.Parameters.newSlotOwner`.
    func requireNoSlots(of id: NodeID, at node: NodeName, successor: NodeName? = nil) async throws(RepairError) {
        var slots = try await connections.view(of: node)[id]?.slots ?? SlotSet()
        if let successor, !slots.isEmpty, let own = try await connections.view(of: successor).myself {
            slots = own.id == id ? SlotSet() : slots.subtracting(own.slots)
        }
        if slots.isEmpty { return }
        throw .step(.forgottenNodeOwnsSlots(id: id, slots: slots, observer: node))
    }

    /// Reads the file that CONFIG REWRITE or ACL SAVE is about to replace, and compares it with the running server.
    ///
    /// - Returns: the entries that the command would change; nil to skip the command, if the file has pending edits
    ///   and already contains the repair's changes.
    /// - Throws: if the command is needed and would erase pending edits, or the file can no longer be read.
    func entriesToSave(by action: Action, on node: NodeName, planned: FileRewrite) async throws(RepairError)
        -> [ConfigEntry]?
    {
        if action == .rewriteConfig { try await awaitFirstAOF(of: node) }
        guard let edits = try await configEdits(of: node), edits.hasReadFile(of: node, for: action.savedFile) else {
            guard planned.wasRead else { return planned.changes }
            throw .edits(.fileNotRead(node, action: action))
        }
        guard let objection = edits.objection(to: action, on: node, permitting: planned) else {
            return edits.differingEntries(of: node, for: action.savedFile).union(planned.changes).sorted()
        }
        guard edits.hasPersisted(planned.changes, on: node, for: action.savedFile) else {
            throw .edits(.wouldBeErased(objection))
        }
        Warnings.report((edits.objection(to: action, on: node, permitting: .nothing) ?? objection).description)
        return nil
    }

    /// Waits until the `appendonly` of a server may be persisted; throws if its first AOF rewrite fails.
    private func awaitFirstAOF(of node: NodeName) async throws(RepairError) {
        let written = Condition(node, kind: .aofWritten)
        // The step itself reports a server that does not respond.
        guard let text = try? await connections.send(written.query, to: node).string,
            case let server = Server(name: node, info: InfoText(text)), server.isRewritingAOF,
            (try await configEdits(of: node) ?? ConfigEdits()).isWritingFirstAOF(server)
        else { return }
        guard await connections.conditions.failure(waitingFor: written, within: .seconds(10)) == nil else {
            throw .step(.guardFailed(written))
        }
    }

    private func configEdits(of node: NodeName) async throws(RepairError) -> ConfigEdits? {
        guard hosts.canAccessHost(of: node), let sources = await connections.sources(for: node) else {
            return nil
        }
        do {
            // Unstructured, because an interrupted collection would miss differences.
            return try await Task { try await ScanCollector.factsOfSeeds(of: sources) }.value.read {
                try ConfigEdits($0)
            }
        } catch {
            throw .edits(.comparisonFailed(node, error: error))
        }
    }

    /// Records a completed action, since earlier steps determine which master a stopped node will sync from.
    func apply(_ action: Action, on node: NodeName) { gate.apply(action, on: node) }

    private func refresh(_ nodes: Set<NodeName>) async {
        let queries = [RESPCommand("INFO"), RESPCommand("INFO", "commandstats"), RESPCommand("CLUSTER", "NODES")]
        let silent = nodes.filter { [.unknown, .none].contains(gate.deployment.copies[$0].place) }
        let known = Array(nodes).filter { connections.endpoints[$0] != nil }
        let answers = await known.concurrentMap { [connections] node in
            // A node that did not respond to the scan gets a short timeout, so that it doesn't delay every step.
            let within: Duration = silent.contains(node) ? .milliseconds(300) : .seconds(5)
            return (node, try? await connections.sendAll(queries, to: node, lane: .gate, within: within))
        }
        let now = Int((connections.clock.now - scanTime).components.seconds)
        for (node, replies) in answers {
            let info = replies?[0].string.map { InfoText($0 + "\n" + (replies?[1].string ?? "")) }
            gate.deployment.observe(node, info: info, view: replies?[2].string.map { ClusterNodes.parse($0) }, at: now)
        }
    }

    /// Counts the keys in the slots that the action affects, and compares with DBSIZE to find hidden keys.
    private func countKeys(for action: Action, on node: NodeName) async {
        let slots = gate.slotsToCount(for: action, on: node)
        let nodes =
            if case .move(let move) = action { [move.source.node] } else { gate.deployment.clusterMasters.map(\.name) }
        guard !slots.isEmpty else { return }
        let needsCensus = if case .move(let move) = action { move.kind == .keys } else { true }
        for name in nodes where !gate.deployment.copies[name].isEmpty {
            do {
                let counts = try await connections.keyCounts(in: Array(slots), at: name, lane: .gate)
                for (slot, keys) in zip(slots, counts) { gate.deployment[name]?.counts[slot] = keys }
                let isOwner = gate.deployment[name].map { slots.subtracting($0.slots).isEmpty } ?? false
                if needsCensus, !isOwner {
                    let hidden = try await connections.hiddenKeyCount(at: name, lane: .gate)
                    gate.deployment[name]?.hiddenKeys = hidden
                }
            } catch {
                // The gate already knows of a node that does not respond.
                guard gate.deployment.copies[name].place == .memory else { continue }
                Warnings.report("the keys of \(name) can't be recounted, so earlier counts are used", error: error)
            }
        }
    }
}

extension Examination {
    fileprivate var answeredAt: ContinuousClock.Instant? { sample.nodes.compactMap(\.answeredAt).min() }
}
