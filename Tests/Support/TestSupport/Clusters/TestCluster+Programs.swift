import Foundation
import Testing

extension TestCluster {
    package var environment: [String: String] {
        var environment = directory.environment.merging(["TMPDIR": directory.path, "XDG_STATE_HOME": stateDirectory]) {
            $1
        }
        environment["REDISCLI_AUTH"] = defaultPassword
        return environment
    }

    /// Runs the built `rcdoctor` to completion.
    package func doctor(
        _ arguments: [String],
        password: String? = nil,
        environment: [String: String] = [:]
    ) async throws -> ProcessRun {
        try await startDoctor(arguments, password: password, environment: environment).end()
    }

    package func doctor(_ arguments: String..., password: String? = nil) async throws -> ProcessRun {
        try await doctor(arguments, password: password)
    }

    /// Starts it.
    ///
    /// - Parameter password: handed over in REDISCLI_AUTH.
    package func startDoctor(
        _ arguments: [String],
        password: String? = nil,
        environment more: [String: String] = [:]
    ) throws -> ProcessRun.Running {
        var environment = environment
        if let password { environment["REDISCLI_AUTH"] = password }
        environment.merge(more) { $1 }
        let leavesOutHost = !examinesHost && ["scan", "fix", "why"].contains(arguments.first)
        var arguments = arguments + (leavesOutHost ? ["--no-host"] : [])
        let makesChanges = arguments.contains(where: ["--apply", "--resume", "--undo"].contains)
        // `directory.doctor` runs a command without this consent.
        if makesChanges, arguments.contains("--no-host") { arguments.append("--rewrite-unread-files") }
        return try directory.startDoctor(arguments, environment: environment)
    }

    /// Runs `redis-cli` to completion, as an independent check.
    package func redisCLI(_ arguments: String..., password: String? = nil) async throws -> ProcessRun {
        var environment = environment
        if let password { environment["REDISCLI_AUTH"] = password }
        // Its reshard asks for one slot after the other: slow, where every CPU is busy.
        return try await ProcessRun.start("redis-cli", arguments: arguments, environment: environment).end(
            within: .seconds(300)
        )
    }

    /// Runs the built `rcdoctor` with all members as its targets.
    package func doctorOnAll(_ arguments: String...) async throws -> ProcessRun { try await doctor(arguments + names) }

    /// Runs a command as a person would paste it.
    package func shell(_ command: String) async throws -> ProcessRun {
        var environment = environment
        let executables = URL(filePath: try BuiltBinary.path()).deletingLastPathComponent().path
        environment["PATH"] = "\(executables):\(environment["PATH"] ?? "")"
        return try await ProcessRun.start("/bin/sh", arguments: ["-c", command], environment: environment).end()
    }

    /// Runs a subcommand of `rcdoctor lab` on the cluster of `withLab`, and throws unless it succeeds.
    @discardableResult
    package func runLab(_ arguments: String...) async throws -> ProcessRun {
        try await runLab(arguments, binary: BuiltBinary.path())
    }

    /// Like ``runLab(_:)``, with the development tool.
    @discardableResult
    package func runDevelopmentLab(_ arguments: String...) async throws -> ProcessRun {
        try await runLab(arguments, binary: BuiltBinary.path(of: BuiltBinary.developmentTool))
    }

    private func runLab(_ arguments: [String], binary: String) async throws -> ProcessRun {
        let commandLine = ["lab"] + arguments + ["--dir", labDirectory.path]
        let run = try await ProcessRun.start(binary, arguments: commandLine, environment: environment).end()
        guard run.exit == 0 else { throw TestError("lab \(arguments) exits with \(run.exit): \(run.text)") }
        return run
    }

    /// Injects a fault of the lab, and returns the names of the members that it touched, in the order of its steps.
    @discardableResult
    package func inject(_ fault: String) async throws -> [String] {
        try await runDevelopmentLab("break", fault).output.split(separator: "\n").compactMap { line in
            names.first { line.hasPrefix($0 + " ") }
        }
    }

    /// Scans until a report meets the condition, and returns that report.
    @discardableResult
    package func scan(from targets: [String]? = nil, until condition: (ScanReport) -> Bool) async throws -> ScanReport {
        var last: ScanReport?
        try await wait(for: "the expected report", every: .milliseconds(300)) {
            // The faults of the lab include silent servers.
            last = try await scan(from: targets, options: "--timeout", "\(BusyHost.shortTimeout.components.seconds)")
                .report
            guard last.map(condition) == true else { throw NotYetError(last?.overview ?? "") }
            return true
        }
        return try #require(last)
    }

    /// `scan --format json` from the given members, by default the first.
    package func scan(
        from targets: [String]? = nil,
        options: String...,
        password: String? = nil
    ) async throws -> (run: ProcessRun, report: ScanReport) {
        let run = try await doctor(
            ["scan"] + (targets ?? [names[0]]) + ["--format", "json"] + options,
            password: password
        )
        return (run, try ScanReport(run))
    }

    /// Applies a command such as `drain` or `spread`, with the first member as the target.
    package func applyMaintenance(_ command: String, _ arguments: String...) async throws -> ProcessRun {
        let scope = examinesHost ? [] : ["--no-host"]
        return try await doctor([command, names[0]] + arguments + ["--apply", "--yes"] + scope)
    }

    /// `fix … --apply --yes`.
    package func apply(_ options: String..., password: String? = nil) async throws -> ProcessRun {
        try await doctor(["fix", names[0], "--apply", "--yes"] + options, password: password)
    }
}

extension TestCluster {
    /// Compiles Tests/Support/mark-module.c into this cluster's directory, and returns the path of the module.
    package func buildModule() async throws -> String {
        let source = try ProjectDirectory.url().appending(path: "Tests/Support/mark-module.c").path
        let module = directory.file("mark.so")
        try await SpawnedProcess.run("clang", arguments: ["-shared", "-fPIC", "-o", module, source], in: directory)
        return module
    }
}
