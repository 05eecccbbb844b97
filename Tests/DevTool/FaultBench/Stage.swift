import ClusterModel
import Foundation
import Lab
import RESP
import TestSupport

/// The configuration of a stage.
struct StageSettings: Sendable {
    var rcdoctor: String
    var firstPort: Int
    var server: String?
    /// Directory with further servers.
    var servers: String?
    /// Whether a repair is tried with redis-cli, too.
    var asksRival = true
    /// How many databases the server has in cluster mode.
    var databases = 1
    var conditions = TrialConditions()
    /// Lines to add to the config file of each server.
    var configLines: [String] = []

    /// The names of the servers in that directory, sorted.
    var serverNames: [String] {
        guard let servers else { return [] }
        let names = (try? FileManager.default.contentsOfDirectory(atPath: servers)) ?? []
        return names.filter { FileManager.default.isExecutableFile(atPath: "\(servers)/\($0)/server") }.sorted()
    }

    /// The last server in that directory whose name has this prefix.
    func server(_ prefix: String) -> String? {
        guard let servers else { return nil }
        return serverNames.last { $0.hasPrefix(prefix) }.map { "\(servers)/\($0)/server" }
    }
}

/// The targets and options for examining a lab.
struct View: Sendable {
    let lab: Lab
    let cluster: LabCluster
    let query: FaultQuery
    /// Nodes to start from only when no other responds.
    let avoid: Set<String>
}

/// Where a trial happens: a fresh lab, with a state directory of its own.
struct Stage: Sendable {
    /// The addresses of ``ProductionCondition/onePort``; `Benchmarks/inject-faults` routes them to this host.
    private static let network = "10.78.0"

    private let settings: StageSettings
    private let directory: TemporaryDirectory

    init(_ settings: StageSettings) throws {
        self.settings = settings
        directory = try TemporaryDirectory("faults")
    }

    private var labDirectory: LabDirectory { LabDirectory(directory.path + "/rcdoctor/lab") }

    func remove() { directory.remove() }

    /// Forms a cluster, runs the body, and removes the cluster.
    func withLab<Result>(_ body: (Lab) async throws -> Result) async throws -> Result {
        do {
            let result = try await body(try await startLab())
            await down()
            return result
        } catch {
            await down()
            throw error
        }
    }

    private func startLab() async throws -> Lab {
        let conditions = settings.conditions
        let lab = try await prepareLab()
        let past = conditions.contains(.old) ? try LabPast(in: labDirectory) : nil
        for port in lab.ports.all { try await lab.launch(port, prelude: past?.prelude ?? "") }
        try await lab.waitForAnswers(lab.ports.all)
        let up = try await doctor(["lab", "up"])
        guard up.exit == 0 else { throw TestError("lab up: \(up.text)") }
        for port in lab.ports.all { try await applyConfigLines(on: port, in: lab) }
        try await past?.live(in: lab)
        if conditions.contains(.busy) {
            try await lab.startHelper(.application(LabApplication(nodes: lab.endpoints.map(\.description))))
            // The application has written most of its keys by then.
            try await Task.sleep(for: .seconds(3))
        }
        return lab
    }

    /// `lab up` forms a cluster only without a password, so the running servers get the lines afterwards.
    private func applyConfigLines(on port: Int, in lab: Lab) async throws {
        for line in settings.configLines {
            let words = line.split(separator: " ").map(String.init)
            let command = words[0] == "user" ? ["ACL", "SETUSER"] + words.dropFirst() : ["CONFIG", "SET"] + words
            var client = NodeClient.connect(toLabServer: lab.endpoint(port))
            guard try client?.send([command]).first?.isOK == true else {
                throw TestError("\(port) rejects \(words[0])")
            }
            try LabFile.append(line + "\n", to: labDirectory.config(port))
        }
    }

    /// Writes the record and the config files.
    private func prepareLab() async throws -> Lab {
        var server = settings.server
        if let name = settings.conditions.server {
            guard let path = settings.server(name) else { throw TestError("needs the server \(name), see --servers") }
            server = path
        }
        let ports = try LabPorts("\(settings.firstPort + 1)-\(settings.firstPort + 6)")
        let plainLab = try Lab.prepare(labDirectory, ports: ports, server: server, kind: nil)
        guard settings.conditions.contains(.onePort) else { return plainLab }
        var record = plainLab.record
        record.network = Self.network
        try record.write(labDirectory)
        let lab = try Lab.open(labDirectory)
        for port in ports.all {
            let lines = try await lab.addressLines(port)
            try LabFile.append(lines.map { $0 + "\n" }.joined(), to: labDirectory.config(port))
        }
        return lab
    }

    /// In a task of its own, so that it happens after a cancellation too.
    ///
    /// Leftover servers would block the ports for later trials, so allow time for a busy host.
    private func down() async {
        try? await Lab.open(labDirectory).killHelpers()
        let ended = Task { try? await doctor(["lab", "down"], within: .seconds(300)) }
        _ = await ended.value
    }

    /// The targets and options with which an operator examines the lab.
    func arguments(_ view: View) async throws -> [String] {
        let (targets, password) = try await targets(view)
        var arguments = targets + ["--timeout", "3"]
        if let password {
            try directory.write(password + "\n", to: "password")
            arguments += ["--password-file", directory.file("password")]
        }
        if case .remote = view.query { return arguments + ["--no-host"] }
        return settings.conditions.contains(.noHost) ? arguments + ["--no-host"] : arguments
    }

    /// Pastes lines into a login shell, and answers yes when rcdoctor asks for confirmation.
    func paste(_ lines: [String], variables: [String: String]) async throws -> ProcessRun {
        let profile = """
            PATH=\(Self.path)
            rcdoctor() { case " $* " in *" --apply "* | *" --resume "*) set -- "$@" --yes ;; esac; "$RCDOCTOR" "$@"; }
            # All hosts of a lab are addresses of this one.
            ssh() { shift; sh -c "$*"; }

            """
        try directory.write(profile, to: ".profile")
        // An interactive shell continues after a line that it refuses, which a subshell for each line imitates.
        try directory.write("cd\n" + lines.map { "( \($0)\n)\n" }.joined(), to: "pasted")
        let login = ["USER": NSUserName(), "LOGNAME": NSUserName(), "RCDOCTOR": settings.rcdoctor]
        return try await ProcessRun.start(
            "bash",
            arguments: ["--login", directory.file("pasted")],
            environment: environment.merging(login) { $1 }.merging(variables) { $1 }
        ).end(within: .seconds(240))
    }

    /// The command with which a report for the terminal ends.
    func nextCommand(_ view: View) async throws -> String? {
        Self.nextCommand(in: try await doctor(["scan"] + arguments(view)).output)
    }

    static func nextCommand(in output: String) -> String? {
        output.matches(of: /Next step:.*\n(?:  \S.*\n)* {4}(rcdoctor .*)/).last.map { String($0.1) }
    }

    func scan(_ view: View) async throws -> ScanResult {
        var arguments = try await ["scan"] + arguments(view) + ["--format", "json"]
        // The lab has no password, which is a true finding on network addresses.
        if settings.conditions.contains(.onePort) { arguments += ["--ignore", "auth/default-user-open-and-exposed"] }
        var result = try ScanResult(await doctor(arguments))
        let list = try await doctor(["rules", "list"])
        result.known = Set(
            list.output.split(whereSeparator: { " \n".contains($0) }).map(String.init).filter { $0.contains("/") }
        )
        return result
    }

    /// What `redis-cli --cluster check` reports: its exit status and its complaints.
    func check(_ view: View) async throws -> CheckResult? {
        if case .files = view.query { return nil }
        // redis-cli takes one node, and an operator would not choose the faulty one.
        let (target, password) = try await firstTarget(view)
        var environment = ["PATH": Self.path]
        if let password { environment["REDISCLI_AUTH"] = password }
        let running = try ProcessRun.start(
            "redis-cli",
            arguments: ["--cluster", "check", target],
            environment: environment
        )
        guard let run = try? await running.end(within: .seconds(25)) else { return .hung }
        return CheckResult(run)
    }

    /// `rcdoctor fix` with further arguments.
    func fix(_ view: View, arguments: [String]) async throws -> ProcessRun {
        let (targets, password) = try await targets(view)
        var argv = arguments
        if case .remote = view.query { argv += ["--no-host", "--rewrite-unread-files"] }
        return try await doctor(["fix"] + targets + argv, password: password, within: .seconds(240))
    }

    func passwordFile(with password: Secret = LabPassword.other) throws -> String {
        try directory.write(password.reveal() + "\n", to: "other-password")
        return directory.file("other-password")
    }

    /// `redis-cli --cluster fix`, with yes to whatever it asks.
    func rivalFix(_ view: View) async throws {
        if case .files = view.query { return }
        let (target, password) = try await firstTarget(view)
        var environment = ["PATH": Self.path]
        if let password { environment["REDISCLI_AUTH"] = password }
        let argv = ["-c", "yes yes | redis-cli --cluster fix \(target) --cluster-yes"]
        let running = try ProcessRun.start("sh", arguments: argv, environment: environment)
        _ = try? await running.end(within: .seconds(60))
    }

    func doctor(
        _ arguments: [String],
        password: String? = nil,
        within limit: Duration = .seconds(90)
    ) async throws -> ProcessRun {
        var environment = environment
        if let password { environment["REDISCLI_AUTH"] = password }
        return try await ProcessRun.start(settings.rcdoctor, arguments: arguments, environment: environment).end(
            within: limit
        )
    }

    private var environment: [String: String] {
        ["PATH": Self.path, "XDG_STATE_HOME": directory.path, "HOME": directory.path]
    }

    /// The targets: a node that responds, and any targets that the query adds.
    private func targets(_ view: View) async throws -> (names: [String], password: String?) {
        let lab = view.lab
        if case .files = view.query { return ([lab.directory.path], nil) }
        let first = try await firstTarget(view)
        switch view.query {
        case .also(.extra): return ([first.name] + lab.extraPorts.map { "\(lab.endpoint($0))" }, first.password)
        case .also(let place): return ([first.name] + view.cluster.names(place), first.password)
        case .only(let place): return (view.cluster.names(place), first.password)
        default: return ([first.name], first.password)
        }
    }

    /// The first node that accepts our credentials, preferably one without the fault.
    private func firstTarget(_ view: View) async throws -> (name: String, password: String?) {
        let lab = view.lab
        let running = lab.ports.all.filter { lab.process($0).map { !$0.isFrozen } ?? false }
        let names = running.map { "\(lab.endpoint($0))" }
        // An operator passes the cluster's password regardless of which node is queried first.
        let usual = LabPassword.usual.reveal()
        var isLocked = lab.requiresPassword
        for name in names where !isLocked {
            guard try await !ping(name, password: nil) else { continue }
            isLocked = try await ping(name, password: usual)
        }
        for name in names.filter({ !view.avoid.contains($0) }) + names.filter(view.avoid.contains) {
            for password in isLocked ? [usual, nil] : [nil] where try await ping(name, password: password) {
                return (name, isLocked ? usual : nil)
            }
        }
        return ("\(lab.endpoint(lab.ports.all[0]))", nil)
    }

    private func ping(_ target: String, password: String?) async throws -> Bool {
        guard let endpoint = Endpoint(target) else { return false }
        let arguments = ["-h", endpoint.host, "-p", "\(endpoint.port)", "PING"]
        var environment = ["PATH": Self.path]
        if let password { environment["REDISCLI_AUTH"] = password }
        let run = try? await ProcessRun.start("redis-cli", arguments: arguments, environment: environment)
            .end(within: .seconds(2))
        return run?.output.contains("PONG") ?? false
    }

    private static let path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
}
