extension TestCluster {
    package var environment: [String: String] {
        folder.environment.merging(["TMPDIR": folder.path, "XDG_STATE_HOME": stateFolder]) { $1 }
    }

    /// Runs the built `rcdoctor` to its end.
    package func doctor(
        _ arguments: [String],
        password: String? = nil,
        environment: [String: String] = [:]
    ) async throws -> ProgramRun {
        try await startDoctor(arguments, password: password, environment: environment).end()
    }

    package func doctor(_ arguments: String..., password: String? = nil) async throws -> ProgramRun {
        try await doctor(arguments, password: password)
    }

    /// Starts it.
    ///
    /// - Parameter password: handed over in REDISCLI_AUTH.
    package func startDoctor(
        _ arguments: [String],
        password: String? = nil,
        environment more: [String: String] = [:]
    ) throws -> ProgramRun.Running {
        var environment = environment
        if let password { environment["REDISCLI_AUTH"] = password }
        environment.merge(more) { $1 }
        let leavesOutHost = !examinesHost && ["scan", "fix", "why"].contains(arguments.first)
        return try folder.startDoctor(arguments + (leavesOutHost ? ["--no-host"] : []), environment: environment)
    }

    /// Runs `redis-cli` to its end: the second opinion.
    package func redisCLI(_ arguments: String..., password: String? = nil) async throws -> ProgramRun {
        var environment = environment
        if let password { environment["REDISCLI_AUTH"] = password }
        // Its reshard asks for one slot after the other: slow, where every processor is busy.
        return try await ProgramRun.start("redis-cli", arguments, environment: environment).end(within: .seconds(300))
    }
}

extension TestCluster {
    /// `scan --format json` from the given members, by default the first.
    package func scan(
        from targets: [String]? = nil,
        _ options: String...,
        password: String? = nil
    ) async throws -> (run: ProgramRun, report: ScanReport) {
        let run = try await doctor(
            ["scan"] + (targets ?? [names[0]]) + ["--format", "json"] + options,
            password: password
        )
        return (run, try ScanReport(run))
    }

    /// `fix … --apply --yes`.
    package func apply(_ options: String..., password: String? = nil) async throws -> ProgramRun {
        try await doctor(["fix", names[0], "--apply", "--yes"] + options, password: password)
    }
}
