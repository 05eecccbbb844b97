import CSQLite
import ClusterModel
import Diagnosis
import Examination
import Foundation
import Localization
import Nodes
import Reports
import RuleFormat
import RuleLoading

/// Examinations as the commands run them: interruptible, with the exit codes for targets that can't be reached.
struct ExaminationRun {
    /// Reports name them all as the target.
    private static let maxNeighbours = 3

    var access: ClusterAccess
    var book = RuleBook()
    var examinesHost = true
    /// See `Examination.gone`.
    var gone: Set<String>?

    /// Examines a running cluster.
    func examine(_ seeds: [Endpoint]) async throws -> Examination {
        var sources = sources(seeds)
        sources.measuresRates = true
        var examination = try await Self.examine(sources, book)
        examination.gone = gone
        return examination
    }

    /// Like `examine`, but during a repair, which handles interruptions itself.
    func rescan(_ seeds: [Endpoint]) async throws -> Examination {
        var examination = try await book.examiner.examine(sources(seeds)) { Output.progress($0) }
        examination.gone = gone
        try Self.requireAnswer(examination)
        return examination
    }

    func sources(_ seeds: [Endpoint]) -> Sources {
        var sources = Sources(seeds: seeds, access: access)
        sources.examinesHost = examinesHost
        sources.known = ScanStore.known
        sources.lostNodes = ScanStore.lostNodes(alsoOnThisMachine: examinesHost, watched: HistoryCommand.addresses)
        return sources
    }

    /// Examines the given sources.
    ///
    /// - Parameter acceptsSilence: that no seed can be examined is a result, not a failure.
    static func examine(_ sources: Sources, _ book: RuleBook, acceptsSilence: Bool = false) async throws -> Examination
    {
        // SQLite counts memory under one lock, on which parallel rules spend a seventh of a scan. Only untrusted rules and
        // snapshots need the count, for their budget. Once SQLite has read a snapshot, this call does nothing.
        if Program.ownsProcess, !book.rules.contains(where: \.isUserMade) { sqlite_disable_memory_statistics() }
        // Keep freed memory for the next reply or query: fresh pages cost a tenth of a scan.
        for option in [M_MMAP_THRESHOLD, M_TRIM_THRESHOLD] { mallopt(option, 16 << 20) }
        let examiner = book.examiner
        // Reading files is quick, so Ctrl-C may simply end the command.
        guard !sources.seeds.isEmpty else { return try await examiner.examine(sources) }
        let work = Task {
            let first = try await examiner.examine(sources) { Output.progress($0) }
            // The node that is asked may be the one that is down.
            let others =
                isDown(first) && sources.access.containers == nil
                ? ScanStore.neighbours(of: sources.seeds).prefix(maxNeighbours) : []
            guard !others.isEmpty, !Task.isCancelled else { return first }
            Output.error(
                "rcdoctor: \(reasons(first.sample.nodes))\n          "
                    + Language.current.either("Asking other nodes of its last scan: ", "改为询问上次扫描到的其他节点：")
                    + others.map(\.description).joined(separator: " ")
            )
            var sources = sources
            sources.seeds = (acceptsSilence ? sources.seeds : []) + others
            return try await examiner.examine(sources) { Output.progress($0) }
        }
        let interrupt = Interrupt { work.cancel() }
        defer { interrupt.end() }
        let examination = try await work.value
        if !acceptsSilence { try requireAnswer(examination) }
        return examination
    }

    /// Two complete clusters with no common member are not one broken cluster.
    private static func requireOneCluster(_ nodes: [NodeSample]) throws {
        let whole = nodes.filter { node in
            node.seed && node.nodes?.nodes.reduce(0) { $0 + $1.slots.count } == HashSlot.count
        }
        guard let first = whole.first, let view = first.nodes else { return }
        for other in whole.dropFirst() {
            guard let members = other.nodes?.nodes, members.allSatisfy({ view[$0.id] == nil }) else { continue }
            throw Failure(
                .usage,
                "\(first.name) and \(other.name) belong to two clusters that do not know each other. Name the nodes of one "
                    + "cluster at a time.",
                "\(first.name) 和 \(other.name) 属于两个互不相识的集群。请每次只指定一个集群的节点。"
            )
        }
    }

    /// Whether no node could even be reached.
    private static func isDown(_ examination: Examination) -> Bool {
        examination.sample.nodes.allSatisfy { [.refused, .timedOut, .unreachable].contains($0.state) }
    }

    private static func reasons(_ nodes: [NodeSample]) -> String {
        nodes.map { Language.current.either($0.trouble, chinese($0)) }.joined(separator: "\n          ")
    }

    /// The commonest reasons; what a server or the system has said is quoted as it is.
    private static func chinese(_ node: NodeSample) -> String {
        switch node.state {
        case .refused: "\(node.name) 拒绝连接：该端口上没有程序监听。请检查地址，或启动服务器。"
        case .timedOut: "连接 \(node.name) 超时：机器已停机，或者防火墙丢弃了数据包。"
        case .unreachable: "没有通往 \(node.name) 的路由。请检查地址和网络。"
        case .unresolvable: "无法解析 \(node.name) 的主机名。请检查拼写和 DNS。"
        default: node.trouble
        }
    }

    /// Exits with 69 or 77 if no node could be examined at all, with 130 if interrupted first.
    static func requireAnswer(_ examination: Examination) throws {
        try requireAnswer(examination.sample.nodes, hasResult: examination.hasResult)
    }

    /// - Parameter hasResult: there is something to report.
    static func requireAnswer(_ nodes: [NodeSample], hasResult: Bool) throws {
        try requireOneCluster(nodes)
        if hasResult { return }
        let words = reasons(nodes)
        if Interrupt.happened {
            throw Failure(.interrupted, "interrupted before any node was examined: \(words)", "尚未检查任何节点就被中断：\(words)")
        }
        let hint =
            "\n          "
            + Language.current.either(
                "Set REDISCLI_AUTH, or use --askpass (and --user).",
                "请设置 REDISCLI_AUTH，或使用 --askpass（以及 --user）。"
            )
        if nodes.contains(where: { $0.state == .wrongPassword }) {
            throw Failure(.authentication, "the password was refused: \(words)\(hint)", "密码被拒绝：\(words)\(hint)")
        }
        let closed = nodes.filter { $0.state == .noPassword }.map(\.name)
        if !closed.isEmpty {
            let verb = closed.count == 1 ? "requires" : "require"
            throw Failure(
                .authentication,
                "\(closed.joined(separator: ", ")) \(verb) a password, and none was given.\(hint)",
                "\(closed.joined(separator: "、")) 要求密码，但没有提供密码。\(hint)"
            )
        }
        if nodes.contains(where: { $0.state == .noPermission }) {
            throw Failure(
                .authentication,
                "the user of this scan lacks permissions: \(words)\n          "
                    + "Grant them on each node (NAME: that user): \(PermissionsAdvice.line(version: nil))",
                "本次扫描所用的用户权限不足：\(words)\n          "
                    + "请在每个节点上授权（NAME 为该用户）：\(PermissionsAdvice.line(version: nil))"
            )
        }
        throw Failure(.unreachable, "no target could be examined: \(words)", "无法检查任何目标：\(words)")
    }
}
