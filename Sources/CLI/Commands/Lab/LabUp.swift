import ArgumentParser
import Lab

/// `rcdoctor lab up`.
struct LabUp: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "up",
        abstract: "Start a cluster, or a master with replicas.",
        discussion: """
            If the lab already exists, only its stopped servers are started.
            """
    )

    @OptionGroup var lab: LabOptions

    @Option(help: ArgumentHelp("Six client ports (default: 9001-9006).", valueName: "ports"))
    var ports: String?

    @Flag(help: "Start a master with two replicas instead of a cluster.")
    var replicated = false

    @Flag(help: "Start a master with two replicas, and three Sentinels.")
    var sentinel = false

    @Option(
        help: ArgumentHelp("redis-server or valkey-server (default: found in PATH).", valueName: "path"),
        completion: .file()
    )
    var server: String?

    private var kind: LabKind? { sentinel ? .sentinel : replicated ? .replicated : nil }

    func run() async throws {
        try await LabConsole.run {
            LabConsole.progress("practice servers in \(lab.directory.path)")
            let start = try await Lab.start(
                in: lab.directory,
                ports: ports.map { try LabPorts($0) },
                server: server,
                kind: kind
            )
            var isFormed = start.lab.kind != .cluster
            if !isFormed { isFormed = await start.lab.status().isFormed }
            if !isFormed {
                LabConsole.progress("forming the cluster")
                try await LabClusterBuilder(nodes: start.lab.endpoints).form()
            }
            let isHealthy = isFormed && start.started.isEmpty ? true : try await start.lab.waitUntilHealthy()
            Output.line(summary(start, isFormed: isFormed))
            if !isHealthy { Output.line("the lab is not healthy yet. See: rcdoctor lab status") }
            Output.line(await LabConsole.hint(start.lab))
        }
    }

    private func summary(_ start: Lab.Start, isFormed: Bool) -> String {
        let changed = start.started + start.resumed
        if start.lab.kind != .cluster, changed.count == start.lab.endpoints.count {
            let sentinels = start.lab.kind == .sentinel ? ", 3 Sentinels" : ""
            return "the lab is up: a master with 2 replicas\(sentinels) on 127.0.0.1:\(start.lab.ports)"
        }
        if !isFormed { return "the lab is up: 3 masters, 3 replicas on 127.0.0.1:\(start.lab.ports)" }
        if changed.isEmpty { return "the lab is already running on 127.0.0.1:\(start.lab.ports)" }
        return "the lab is complete again: started or resumed \(changed.map(String.init).joined(separator: ", "))"
    }
}
