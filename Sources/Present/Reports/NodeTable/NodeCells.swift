import ClusterModel
import Deployment
import Facts
import Localization
import Rules

/// The node table in words, for the terminal and HTML; the texts are not yet escaped.
struct NodeCells {
    enum Column: CaseIterable {
        case node, role, state, group, slots, keys, memory, commands, clients, lag, version, uptime, address, host

        var isNumeric: Bool { ![.node, .address, .host, .role, .state, .group, .version].contains(self) }
    }

    struct Cell {
        let text: String
        let isAbnormal: Bool

        init?(_ text: String?, isAbnormal: Bool = false) {
            guard let text else { return nil }
            self.text = text
            self.isAbnormal = isAbnormal
        }
    }

    struct Row {
        let entry: NodeTable.Entry
        let cells: [Column: Cell]

        var isAbnormal: Bool { cells.values.contains(where: \.isAbnormal) }
    }

    /// In a large table, shards with abnormal values come first.
    private(set) var rows: [Row] = []
    private let labels: NodeLabels
    private let language: Language
    private let usualVersion: ServerVersion?
    private let longestUptime: Int

    /// The columns in which any row has a value.
    var columns: [Column] { Column.allCases.filter { column in rows.contains { $0.cells[column] != nil } } }

    init(_ table: NodeTable, language: Language) {
        labels = table.labels
        self.language = language
        let versions = Dictionary(grouping: table.nodes.filter { $0.role != .sentinel }.compactMap(\.version)) { $0 }
        usualVersion = versions.max { ($0.value.count, $0.key) < ($1.value.count, $1.key) }?.key
        longestUptime = table.nodes.compactMap(\.uptimeSeconds).max() ?? 0
        let shards = table.shards.map { $0.map(row) }
        let groups = Dictionary(grouping: shards) {
            table.nodes.count > NodeTable.screenful && $0.contains(where: \.isAbnormal)
        }
        rows = Array((groups[true, default: []] + groups[false, default: []]).joined())
    }

    func title(of column: Column) -> String {
        switch column {
        case .node: language.localized("node")
        case .address: language.localized("address")
        case .host: language.localized("host")
        case .role: language.localized("role")
        case .state: language.localized("state")
        case .group: language.localized("group")
        case .slots: language.localized("slots")
        case .keys: language.localized("keys")
        case .memory: language.localized("memory")
        case .commands: "ops/s"
        case .clients: language.localized("clients")
        case .lag: language.localized("lag")
        case .version: language.localized("version")
        case .uptime: language.localized("uptime")
        }
    }

    private func row(_ entry: NodeTable.Entry) -> Row {
        let node = entry.node
        var cells: [Column: Cell] = [:]
        cells[.node] = Cell(labels[node.address])
        cells[.address] = Cell(labels.pod(of: node.address) == nil ? nil : node.address)
        cells[.host] = Cell(node.host)
        cells[.role] = Cell(role(of: entry))
        cells[.state] = Cell(state(of: node), isAbnormal: ![.up, .notChecked].contains(node.state))
        cells[.group] = Cell(node.sentinelGroups.isEmpty ? nil : node.sentinelGroups.joined(separator: ","))
        cells[.slots] = Cell(node.role == .master ? node.listedSlots.map { "\($0.count)" } : nil)
        cells[.keys] = Cell(node.reportedKeys.map(Self.count))
        if let memory = node.memory {
            let limit = node.maxMemory.map { "/" + Self.bytes($0) } ?? ""
            cells[.memory] = Cell(Self.bytes(memory) + limit, isAbnormal: Self.isNear(memory, limit: node.maxMemory))
        }
        cells[.commands] = Cell(node.commandsPerSecond.map(Self.count))
        if let clients = node.clients {
            cells[.clients] = Cell(Self.count(clients), isAbnormal: Self.isNear(clients, limit: node.maxClients))
        }
        cells[.lag] = Cell(node.lag.map(Self.bytes), isAbnormal: node.isLagging)
        if let version = node.version {
            cells[.version] = Cell("\(version)", isAbnormal: node.role != .sentinel && version != usualVersion)
        }
        if let uptime = node.uptimeSeconds {
            let wasRestarted = uptime < 600 && longestUptime > 3600
            cells[.uptime] = Cell(Rules.Formatter.duration(Int64(uptime), in: language), isAbnormal: wasRestarted)
        }
        return Row(entry: entry, cells: cells)
    }

    private func role(of entry: NodeTable.Entry) -> String {
        switch entry.node.role {
        case .master where entry.depth > 0: language.localized("former master") + (entry.node.master == nil ? "?" : "")
        case .master: language.localized("master")
        case .replica: language.localized("replica")
        case .sentinel: "Sentinel"
        case nil: "?"
        }
    }

    private func state(of node: Server) -> String {
        switch node.state {
        case .up: language.localized("up")
        case .down: language.localized("down")
        case .failed: language.localized("marked as failed")
        case .suspected: language.localized("possibly failing")
        case .loading: language.localized("loading")
        case .syncing: language.localized("syncing")
        case .lagging: language.localized("lagging")
        case .linkDown: language.localized("link down")
        case .notChecked: language.localized("not checked")
        case .clusterDown: "CLUSTERDOWN"
        case .readOnly: node.service.reason?.errorCode ?? language.localized("writes paused")
        case .openSlot: language.localized("open slot")
        case .tilt: "TILT"
        case .unknown: reason(node.connection)
        }
    }

    private func reason(_ connection: NodeState?) -> String {
        switch connection {
        case .noPassword: language.localized("password required")
        case .wrongPassword: language.localized("wrong password")
        case .noPermission: language.localized("permission denied")
        case .protected: language.localized("in protected mode")
        case .maxClients: language.localized("too many clients")
        case .busy: language.localized("busy with a script")
        case .notCluster: language.localized("not in cluster mode")
        case .tls: language.localized("TLS error")
        case .notRedis, .unsupported: language.localized("not Redis or Valkey")
        case .timedOut, .unreachable, .unresolvable: language.localized("unreachable")
        default: language.localized("not responding")
        }
    }

    private static func isNear(_ value: Int, limit: Int?) -> Bool { limit.map { value >= $0 - $0 / 10 } ?? false }

    private static func count(_ number: Int) -> String {
        number < 100_000 ? "\(number)" : scaled(number, base: 1000, units: ["", "k", "M", "G", "T", "P", "E"])
    }

    /// Uses the units of `used_memory_human`, which are narrow enough for 80 columns.
    private static func bytes(_ number: Int) -> String {
        scaled(number, base: 1024, units: ["B", "K", "M", "G", "T", "P", "E"])
    }

    private static func scaled(_ number: Int, base: Double, units: [String]) -> String {
        var value = Double(number)
        var unit = 0
        while value >= 999.5 {
            value = value / base
            unit = unit + 1
        }
        return (unit > 0 && value < 99.95 ? "\((value * 10).rounded() / 10)" : "\(Int(value.rounded()))") + units[unit]
    }
}
