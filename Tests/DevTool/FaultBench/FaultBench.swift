import ArgumentParser
import Foundation
import Lab
import TestSupport

/// The fault benchmark: each fault is injected into a fresh cluster of real servers, and rcdoctor and `redis-cli
/// --cluster check` are asked what is wrong.
///
/// A fault counts as found when its own rule names the node and the slot that it was injected into. States that are odd
/// but healthy, and fresh clusters of every server that is here, must give no error and no critical finding. Each fault
/// and state runs under its own ``TrialConditions``. The result goes to standard output as Markdown.
struct FaultBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Break clusters, and ask rcdoctor and redis-cli what is wrong."
    )

    @Option(help: "The rcdoctor binary to test.")
    var rcdoctor: String

    @Option(help: "First client port. Each job uses 20 ports.")
    var port = 9_200

    @Option(help: "redis-server or valkey-server (default: found in PATH).")
    var server: String?

    @Option(help: "Directory with one server per subdirectory. A new cluster of each must scan as healthy.")
    var servers: String?

    @Option(help: "Run only the faults and states with this name prefix. Repeatable.")
    var only: [String] = []

    @Flag(help: "The ten most valuable faults and three states, about a minute.")
    var short = false

    @Flag(help: "Include faults that take ten minutes or more to appear.")
    var slow = false

    @Flag(help: "Only run the online repairs, and compare them with redis-cli --cluster fix.")
    var repair = false

    @Flag(help: "Only follow the advice for the faults that --repair leaves out.")
    var advice = false

    @Option(help: "Only repair this many random pairs of faults, injected together.")
    var pairs: Int?

    @Option(help: "Repair this pair, using the name that --pairs prints. Repeatable.")
    var pair: [String] = []

    @Option(help: "Random seed for the conditions of production, and for --pairs.")
    var seed: UInt64 = 1

    @Option(help: "Use this condition of production instead of random ones. Repeatable.")
    var condition: [ProductionCondition] = []

    @Flag(help: "Use new, idle servers of the installed version, without any condition of production.")
    var plain = false

    @Flag(inversion: .prefixedNo, help: "With --repair: try redis-cli --cluster fix as well.")
    var rival = true

    @Option(help: "Number of clusters to run in parallel.")
    var jobs = 1

    @Option(help: "Write the result to this file as well.")
    var output: String?

    @Option(help: "Keep each result in this directory, and include the results of earlier runs there.")
    var keep: String?

    @Option(help: "Rewrite the block <!-- faults --> in this file; or <!-- repairs -->, <!-- advice -->.")
    var readme: String?

    func run() async throws {
        signal(SIGPIPE, SIG_IGN)
        var results = try keep.map(ResultDirectory.init)?.read() ?? BenchResults()
        let trials: [Trial]
        if !pair.isEmpty {
            trials = try pair.map { name in
                guard let known = FaultPair(named: name) else { throw ValidationError("There is no pair \(name).") }
                return .pair(known)
            }
        } else if let pairs {
            // A long run continues where it was interrupted.
            let known = Set((results.repairs ?? []).map(\.name))
            // In some pairs the first fault prevents the second, so there are spare pairs.
            trials = FaultPair.random(pairs * 2, seed: seed).map(Trial.pair).filter { !known.contains($0.name) }
        } else {
            let all = advice ? Trial.followedAdvice : repair ? Trial.repairs : Trial.all(settings(job: 0))
            trials = all.filter(isWanted)
        }
        let work = Task { [results] in
            var results = results
            try await runAll(trials, into: &results)
            return results
        }
        // An interruption cancels the trials, which stop their servers.
        let sources = [SIGINT, SIGTERM].map { Interruption(of: $0) { work.cancel() } }
        results = try await work.value
        sources.forEach { $0.end() }
        let table = ResultTable(results: results)
        print(table.markdown)
        if let output { try Data((table.markdown + "\n").utf8).write(to: URL(fileURLWithPath: output)) }
        if let readme, pairs == nil, pair.isEmpty {
            let block = repair ? RepairTable(results: results).block : table.block
            try (advice ? AdviceTable(trials: results.advice).block : block).rewrite(readme)
        }
        if let pairs {
            // Others were tried in place of those that could not be injected.
            results.repairs = results.repairs?.filter { $0.failure == nil }
            if (results.repairs ?? []).count < pairs { throw ExitCode(1) }
        }
        if !results.isGood { throw ExitCode(1) }
    }

    /// Runs one trial per job, each with its own ports and directory.
    private func runAll(_ trials: [Trial], into results: inout BenchResults) async throws {
        var waiting = trials[...]
        var running = 0
        try await withThrowingTaskGroup(of: (Int, BenchResults).self) { group in
            func next(_ job: Int) {
                let tried = (results.repairs ?? []).count { $0.failure == nil }
                if let pairs, tried + running >= pairs { return }
                guard let trial = waiting.popFirst() else { return }
                running += 1
                var stage = settings(job: job)
                stage.conditions = TrialConditions(
                    for: trial,
                    seed: seed,
                    forced: plain || !condition.isEmpty ? condition : nil,
                    servers: stage.serverNames
                )
                group.addTask { [stage] in (job, try await trial.run(stage)) }
            }
            for job in 0..<max(1, jobs) { next(job) }
            for try await (job, result) in group {
                running -= 1
                results.merge(result)
                next(job)
                progress(result)
                // The next run retries the trials that could not run.
                if let keep, result.isComplete { try ResultDirectory(keep).write(result) }
            }
        }
    }

    private func settings(job: Int) -> StageSettings {
        var stage = StageSettings(rcdoctor: rcdoctor, firstPort: port + job * 20, server: server, servers: servers)
        stage.asksRival = rival && pairs == nil && pair.isEmpty
        return stage
    }

    private func isWanted(_ trial: Trial) -> Bool {
        if !slow, trial.settleSeconds >= 60 { return false }
        if !only.isEmpty { return only.contains { trial.name.hasPrefix($0) } }
        if short { return Trial.shortSet.contains(trial.name) }
        return true
    }

    private func progress(_ result: BenchResults) {
        let lines = result.faults.map(\.line) + (result.repairs ?? []).map(\.line) + result.states.map(\.line)
        for line in lines + result.advice.map(\.line) { FileHandle.standardError.write(Data((line + "\n").utf8)) }
    }
}
