import ClusterModel
import Derivations
import Diagnosis
import Examination
import Facts
import Nodes
import RuleFormat
import Rules

/// Temporary settings that make a master reject writes as soon as one of its replicas is promoted.
///
/// A pause expires if rcdoctor is killed during a Sentinel handover, and the old master would then acknowledge writes
/// that its demotion discards. So min-replicas-to-write is raised to the number of connected replicas. A higher number
/// would turn the short pause of every handover into NOREPLICAS errors.
///
/// Meanwhile min-replicas-max-lag has a value of the form 177MMLLLLL, where MM is the original min-replicas-to-write and
/// LLLLL is the original min-replicas-max-lag. Any later run can therefore recognize and remove the fence, even after a
/// Sentinel has saved it in the config file. rules/sentinel/fence-left-behind.yaml uses the same form.
package struct WriteFence: Sendable, Hashable, Codable {
    package static let countSetting = "min-replicas-to-write"
    package static let lagSetting = "min-replicas-max-lag"
    private static let markers = 1_770_000_000..<1_780_000_000
    private static let lagLimit = 100_000
    private static let countLimit = 100

    package let originalCount: Int
    /// In seconds.
    package let originalLag: Int

    /// The value of min-replicas-max-lag while the fence is in place.
    package var marker: Int { Self.markers.lowerBound.plus(originalCount.times(Self.lagLimit)).plus(originalLag) }

    /// The fence for a master; nil if its settings can't be read, or don't fit into the marker.
    init?(for master: NodeSample) {
        guard let count = master.config?[Self.countSetting]?.text.flatMap({ Int($0) }), count < Self.countLimit,
            let lag = master.config?[Self.lagSetting]?.text.flatMap({ Int($0) }), lag < Self.lagLimit
        else { return nil }
        originalCount = count
        originalLag = lag
    }

    /// The fence that a server has now; nil if there is none.
    init?(on server: NodeSample) { self.init(marker: server.config?[Self.lagSetting]?.text) }

    /// Nil unless this value of min-replicas-max-lag is the marker of a fence.
    init?(marker: String?) {
        guard let lag = marker.flatMap({ Int($0) }), Self.markers.contains(lag) else { return nil }
        (originalCount, originalLag) = (lag - Self.markers.lowerBound).quotientAndRemainder(dividingBy: Self.lagLimit)
    }

    /// The actions that remove the fence; the marker goes last, so that an interrupted removal is recognized.
    package var removal: [Action] {
        [.set(Self.countSetting, .text("\(originalCount)")), .set(Self.lagSetting, .text("\(originalLag)"))]
    }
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
        if isMaster, hasRival {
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

extension Copies.Sentinel {
    /// The condition that the Sentinel has no failover of its group in progress.
    var runsNoFailover: Condition { Condition(node, kind: .postponesFailover(group: group, margin: nil)) }
}
