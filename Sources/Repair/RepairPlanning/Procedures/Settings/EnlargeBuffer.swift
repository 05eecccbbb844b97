import ClusterModel
import Deployment
import Diagnosis
import Examination
import Facts
import Gate
import RuleFormat
import Rules

/// Enlarges the replication backlog, or the output buffer limit for replicas, on a master and all its peers.
///
/// Any peer may become a master. If only one server changed, the next scan would offer to restore its old value.
struct EnlargeBuffer: Procedure {
    static let name = "enlarge-buffer"
    static let stage = RepairStage.settings
    static let columns = [["tunable", "name", "wanted"]]

    /// How long a replica may exceed the soft limit.
    private static let softSeconds = 120
    /// The default of `repl-backlog-size` in Redis.
    private static let minimumBytes = 1 << 20

    func plan(_ finding: Finding, in examination: Examination) -> ProcedureResult {
        guard let master = examination.deployment.running(finding.row["tunable"]?.nodeName),
            let setting = finding.row["name"]?.text.flatMap(CheckedSetting.init(named:))
        else { return ProcedureResult() }
        let servers = examination.deployment.peers(of: master)
        let bytes = size(for: finding, on: Set(servers.map(\.name)), in: examination)
        let changes = servers.compactMap { change(of: setting, on: $0, toAtLeast: bytes) }
        guard changes.contains(where: { $0.node == master.name }) else { return ProcedureResult() }

        var steps = SettingSteps(for: finding, title: title(raising: setting, to: bytes)).steps(for: changes)
        steps[0].verification.resolutionTimeout = .seconds(90)
        if setting != .backlogSize {
            // With a backlog below the default, the next disconnection would start another full sync.
            let backlogs = servers.compactMap { change(of: .backlogSize, on: $0, toAtLeast: Self.minimumBytes) }
            let title = title(raising: .backlogSize, to: Self.minimumBytes)
            steps += SettingSteps(for: finding, title: title).steps(for: backlogs)
        }
        return ProcedureResult(steps: steps)
    }

    private func title(raising setting: CheckedSetting, to bytes: Int) -> String {
        "raise \(setting.rawValue) to \(Formatter.bytes(Int64(bytes))) on every node that may be a master"
    }

    /// The largest size that any of the servers needs, as a power of two, so that the next scan plans the same value.
    private func size(for finding: Finding, on servers: Set<NodeName>, in examination: Examination) -> Int {
        var size = Self.minimumBytes
        for other in examination.diagnosis.unmutedFindings where other.rule.id == finding.rule.id {
            guard let node = other.row["tunable"]?.nodeName, servers.contains(node),
                let wanted = other.row["wanted"]?.integer
            else { continue }
            while size < wanted { size = size.times(2) }
        }
        return size
    }

    /// Nil if the buffer is large enough already, or if its size is unknown.
    private func change(of setting: CheckedSetting, on server: Server, toAtLeast bytes: Int) -> SettingChange? {
        guard let current = server[setting.rawValue] else { return nil }
        var value = Int(current).map { String(max($0, bytes)) }
        if let limit = OutputBufferLimit.list(in: current).first(where: { $0.clientClass == .replica }) {
            // A size of 0 means that there is no limit.
            let hard = limit.hardBytes == 0 ? 0 : max(limit.hardBytes, bytes)
            let soft = limit.softBytes == 0 ? 0 : max(limit.softBytes, bytes / 2)
            value = "slave \(hard) \(soft) \(max(limit.softSeconds, Self.softSeconds))"
        }
        guard let value, let change = SettingChange(of: setting.rawValue, on: server, to: value) else { return nil }
        return change.isNeeded ? change : nil
    }
}
