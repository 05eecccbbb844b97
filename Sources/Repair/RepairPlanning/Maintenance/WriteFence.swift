import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Rules
import Samples

/// Temporary settings that make a master reject writes as soon as one of its replicas is promoted.
///
/// A pause expires if rcdoctor is killed during a Sentinel handover, and the old master would then acknowledge writes
/// that its demotion discards. So min-replicas-to-write is raised to the number of connected replicas. A higher number
/// would turn the short pause of every handover into NOREPLICAS errors.
///
/// Meanwhile the original values are stored on the server, so that any later run can recognize and remove the fence,
/// even after a Sentinel has saved it in the config file. They are stored in cluster-migration-barrier, which has no
/// effect outside a cluster. Its value has the form 177MMBBBBZ: MM is the original min-replicas-to-write, BBBB is the
/// original barrier, and Z is 1 if min-replicas-max-lag was 0. rules/sentinel/fence-left-behind.yaml reads the same form.
package struct WriteFence: Sendable, Hashable, Codable {
    static let countSetting = "min-replicas-to-write"
    static let lagSetting = "min-replicas-max-lag"
    static let markerSetting = "cluster-migration-barrier"
    private static let markers = 1_770_000_000..<1_780_000_000
    private static let countLimit = 100
    private static let barrierLimit = 10_000
    /// The default of min-replicas-max-lag, in seconds.
    private static let defaultLag = 10

    private let originalCount: Int
    private let originalBarrier: Int
    /// A min-replicas-max-lag of 0 disables min-replicas-to-write.
    private let wasDisabled: Bool

    /// The fence for a master; nil if its settings can't be read, or don't fit into the marker.
    init?(for master: NodeSample) {
        func number(_ name: String) -> Int? { master.config?[name]?.text.flatMap { Int($0) } }
        guard let count = number(Self.countSetting), count < Self.countLimit, let lag = number(Self.lagSetting),
            let barrier = number(Self.markerSetting), barrier < Self.barrierLimit
        else { return nil }
        originalCount = count
        originalBarrier = barrier
        wasDisabled = lag == 0
    }

    /// The fence that a server has now; nil if there is none.
    init?(on server: NodeSample) {
        guard server.nodes == nil else { return nil }
        self.init(marker: server.config?[Self.markerSetting]?.text)
    }

    /// Nil unless this value of cluster-migration-barrier is the marker of a fence.
    init?(marker text: String?) {
        guard let marker = text.flatMap({ Int($0) }), Self.markers.contains(marker) else { return nil }
        let (numbers, flag) = (marker - Self.markers.lowerBound).quotientAndRemainder(dividingBy: 10)
        (originalCount, originalBarrier) = numbers.quotientAndRemainder(dividingBy: Self.barrierLimit)
        wasDisabled = flag == 1
    }

    private var marker: Int {
        let numbers = originalCount.times(Self.barrierLimit).plus(originalBarrier)
        return Self.markers.lowerBound.plus(numbers.times(10)).plus(wasDisabled ? 1 : 0)
    }

    /// The actions that raise the fence; the marker comes first, so that a fence is never left without it.
    package func installation(connectedReplicas: Int) -> [Action] {
        let count = Self.set(Self.countSetting, to: max(connectedReplicas, wasDisabled ? 0 : originalCount, 1))
        let lag = wasDisabled ? [Self.set(Self.lagSetting, to: Self.defaultLag)] : []
        return [Self.set(Self.markerSetting, to: marker), count] + lag
    }

    /// The actions that remove the fence; the marker goes last, so that an interrupted removal is recognized.
    package var removal: [Action] {
        let lag = wasDisabled ? [Self.set(Self.lagSetting, to: 0)] : []
        return lag + [
            Self.set(Self.countSetting, to: originalCount), Self.set(Self.markerSetting, to: originalBarrier),
        ]
    }

    private static func set(_ name: String, to value: Int) -> Action { .set(name, .text("\(value)")) }
}

/// Finishes a Sentinel handover that was interrupted, and removes its ``WriteFence``.
struct RemoveFence: Procedure {
    static let name = "remove-fence"
    static let stage = RepairStage.answers
    static let columns = [["node"]]

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let server = examination.member(finding.row["node"]?.nodeName) else { return ProcedureResult() }
        let builder = SettingSteps(for: finding, title: "")
        return ProcedureResult(steps: Self.steps(on: server, in: examination, builder: builder))
    }

    /// The steps that are possible now; empty if the server has no fence.
    static func steps(on server: NodeSample, in examination: Examination, builder: SettingSteps) -> [RepairStep] {
        guard let fence = WriteFence(on: server) else { return [] }
        let node = server.name
        let sentinels = examination.copies.sentinels.filter { $0.master == node || $0.members.contains(node) }
        var unpause = builder.step(.unpause, on: node, title: "end the pause of the interrupted failover")
        let isMaster = server.info?.role == .master
        let hasRival = sentinels.flatMap(\.members).contains {
            $0 != node && examination.member($0)?.info?.role == .master
        }
        // A paused master may hide its Sentinels and its successor from the scan, because their messages wait too.
        let isConfirmedMaster = !hasRival && !sentinels.isEmpty && sentinels.allSatisfy { $0.master == node }
        if isMaster, !isConfirmedMaster {
            // The Sentinels demote one of the two masters, but their commands wait for the end of the pause.
            if examination.replacedMasters.contains(where: { $0.name == node }) {
                unpause.verification.checks = [Condition(node, kind: .isDemoted)]
                unpause.verification.timeout = .seconds(60)
            }
            return [unpause]
        }
        var removal = fence.removal.map {
            builder.step($0, on: node, title: "restore the value from before the interrupted failover")
        }
        if isMaster {
            removal[0].guards = sentinels.flatMap { [$0.runsNoFailover, examination.announcement(of: [node], by: $0)] }
        }
        var save = builder.step(.rewriteConfig, on: node, title: "persist the change")
        save.parameters.fileRewrite = FileRewrite(changes: [.role])
        return [unpause] + removal + [save]
    }
}

extension Examination {
    /// A server that has a ``WriteFence``; nil if there is none.
    var fencedServer: NodeName? { servers.first { WriteFence(on: $0) != nil }?.name }
}

extension Copies.Sentinel {
    /// The condition that the Sentinel has no failover of its group in progress.
    var runsNoFailover: Condition { Condition(node, kind: .postponesFailover(group: group, margin: nil)) }
}
