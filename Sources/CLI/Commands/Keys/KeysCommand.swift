import ArgumentParser
import ClusterModel
import Foundation
import Keyspace
import Localization
import Nodes
import Reports
import Rules
import Samples
import Synchronization

struct KeysCommand: ResultCommand, ClusterFlags {
    enum Format: String, OutputFormat {
        case terminal, json, csv, html
    }

    static let configuration = CommandConfiguration(
        commandName: "keys",
        abstract: "Show big keys, hot keys and memory usage by prefix.",
        discussion: """
              rcdoctor keys 10.0.0.11:7000                  all shards, all databases
              rcdoctor keys 10.0.0.11:7000 --sample 100000  quicker, with estimates
              rcdoctor keys 10.0.0.11:7000 --hot            the busiest keys
              rcdoctor keys dump.rdb --report html=keys.html

            Reads from replicas that are in sync, and sends no blocking commands.
            Ctrl-C shows what was read so far. The result contains key names.

            Exit status: 0 complete, 2 something could not be read, 66 unreadable
            file, 69 no target reachable, 77 wrong password, 130 interrupted.
            """
    )

    private static let defaultTrackingSeconds = 5.0

    @OptionGroup(title: "Connection") var connection: ConnectionFlags
    @OptionGroup(title: "Containers") var containerFlags: ContainerFlags
    @OptionGroup(visibility: .hidden) var hostFlags: HostFlags

    @Option(help: ArgumentHelp("Number of entries in each list.", valueName: "n"))
    var top = KeyOptions().top

    @Option(help: ArgumentHelp("Use at most this percentage of each server's time.", valueName: "percent"))
    var maxLoad = KeyOptions().maxLoad

    @Option(help: ArgumentHelp("Sample about this many keys and estimate the totals.", valueName: "n"))
    var sample: Int?

    @Flag(help: "Find the busiest keys, with HOTKEYS (Redis 8.6) or LFU counters.")
    var hot = false

    @Option(
        help: ArgumentHelp("With --hot, track the keys for this time. Default: 5s.", valueName: "duration")
    )
    var duration: TimeSpan?

    @Flag(help: "Omit key names, prefixes and hash tags.")
    var noNames = false

    @OptionGroup var output: OutputFlags<Format>

    @Option(
        name: .customLong("report"),
        parsing: .singleValue,
        help: ArgumentHelp("Also write the result to a file. Repeatable.", valueName: "format=file")
    )
    var reports: [String] = []

    @Option(help: ArgumentHelp("Use colour: auto, always, never.", valueName: "when"))
    var color: ReportFlags.Color = .auto

    @OptionGroup var languageFlags: LanguageFlags

    @Argument(
        help: ArgumentHelp("A node, RDB files, an AOF directory, or - for standard input.", valueName: "target"),
        completion: .file()
    )
    var targets: [String] = []

    func validate() throws {
        guard (1...10_000).contains(top) else { throw ValidationError("--top must be between 1 and 10000") }
        guard (1...100).contains(maxLoad) else { throw ValidationError("--max-load must be between 1 and 100") }
        if let sample, sample < 1 { throw ValidationError("--sample must be at least 1") }
        if hot { try validateHotOptions() }
        if !hot, duration != nil { throw ValidationError("--duration requires --hot") }
    }

    private func validateHotOptions() throws {
        guard sample == nil else { throw ValidationError("--hot can't be combined with --sample") }
        guard !hasFiles else {
            throw ValidationError("--hot measures running servers. To list the LFU counters in a file, omit --hot")
        }
    }

    func run() async throws {
        let files: [(format: Format, path: String)] = try ReportFile.parse(reports)
        if hot {
            let formats = Set(files.map { $0.format } + [output.format])
            guard formats.isSubset(of: [.terminal, .json]) else {
                throw CommandError(.usage, "--hot supports only the formats terminal and json")
            }
            let report = try await findHotKeys()
            try write(to: files, isComplete: report.isComplete) { format, style in
                try format == .json ? HotKeysJSON.data(report) : Data(HotKeysText(report, style: style).text.utf8)
            }
        } else {
            let whole = try await read()
            let report = noNames ? whole.withoutNames : whole
            try write(to: files, isComplete: report.isComplete) { try data(report, format: $0, style: $1) }
        }
    }

    /// Writes the result to the files and to standard output, and exits with its status.
    private func write(
        to files: [(format: Format, path: String)],
        isComplete: Bool,
        data: (Format, TerminalStyle) throws -> Data
    ) throws {
        let plain = TerminalStyle(color: false, unicode: true, width: 100, language: languageFlags.language)
        // Reading may have taken an hour, so write the remaining outputs even if one file fails.
        var failure: (any Error)?
        for (format, path) in files {
            do {
                try ReportFile.write(try data(format, plain), to: path)
            } catch {
                failure = error
            }
        }
        Output.result(try data(output.format, languageFlags.style(color: color)))
        if let failure { throw failure }
        if InterruptHandler.wasInterrupted { throw ExitCode(ExitStatus.interrupted.rawValue) }
        if !isComplete { throw ExitCode(ExitStatus.incomplete.rawValue) }
    }

    private var hasFiles: Bool { targets.contains { KeysRun.isFile($0) && !isClusterName($0) } }

    private var keyOptions: KeyOptions {
        var options = KeyOptions()
        options.top = top
        options.maxLoad = maxLoad
        options.sample = sample
        return options
    }

    /// There are no seeds if the targets are files.
    private func servers() async throws -> (seeds: [Endpoint], access: ClusterAccess) {
        var seeds: [Endpoint] = []
        var access = ClusterAccess()
        if !hasFiles {
            let cluster = try ClusterOptions(targets, flags: self)
            (seeds, access) = try await cluster.connect()
            if !cluster.addresses.isEmpty { seeds = cluster.namedNodes }
        }
        guard hasFiles || !seeds.isEmpty else {
            throw CommandError(
                .usage,
                "specify a node or file: rcdoctor keys 127.0.0.1:9001, or rcdoctor keys dump.rdb"
            )
        }
        return (seeds, access)
    }

    private func findHotKeys() async throws -> HotKeyReport {
        let (seeds, access) = try await servers()
        let sample = try await NodeSurvey.sample(seeds, access: access) { await $0.survey($1) }
        let time = Duration.seconds(duration?.seconds ?? Self.defaultTrackingSeconds)
        let collector = HotKeyCollector(access: access, options: keyOptions, duration: time)
        let line = ProgressLine()
        defer { line.end() }
        line.show(languageFlags.language.localized("looking for hot keys"))
        let work = Task { await collector.collect(sample) }
        let interrupt = InterruptHandler { work.cancel() }
        defer { interrupt.end() }
        var report = await work.value
        report.pods = access.containerNames(in: sample)
        report.showsNames = !noNames
        return report
    }

    private func read() async throws -> KeyReport {
        let (seeds, access) = try await servers()
        let line = ProgressLine()
        defer { line.end() }
        var options = keyOptions
        let shares = Mutex("")
        if !noNames {
            options.preview = { prefixes, bytes in
                let parts = prefixes.map {
                    "\($0.label.description.prefix(24)) ~\($0.totals.bytes.times(100) / max(1, bytes))%"
                }
                shares.withLock { $0 = parts.map { "  " + $0 }.joined() }
            }
        }
        options.progress = { [language = languageFlags.language, hasFiles] done, expected in
            let text = hasFiles ? Rules.Formatter.bytes : { $0.grouped }
            let amount = text(Int64(done)) + (expected >= done ? " / " + text(Int64(expected)) : "")
            line.show(language.localized("reading keys: \(amount)") + shares.withLock { $0 })
        }
        let work = Task { [options, seeds, access, targets] in
            try await KeysRun.report(targets, seeds: seeds, access: access, options: options)
        }
        let interrupt = InterruptHandler { work.cancel() }
        defer { interrupt.end() }
        return try await work.value
    }

    private func data(_ report: KeyReport, format: Format, style: TerminalStyle) throws -> Data {
        switch format {
        case .terminal: Data(KeysText(report, style: style).text.utf8)
        case .json: try KeysJSON.data(report)
        case .csv: Data(KeysCSV.text(report).utf8)
        case .html: Data(KeysPage(report, of: subject(of: report), at: .now, language: style.language).text.utf8)
        }
    }

    /// The name of the cluster, or else what was read; a target may be a URI with a password.
    private func subject(of report: KeyReport) -> String {
        targets.first(where: isClusterName)
            ?? report.sources.prefix(3).map { report.pods[$0.name] ?? $0.name }.joined(separator: " ")
            + (report.sources.count > 3 ? " …" : "")
    }
}
