import ArgumentParser
import RuleFormat

/// How results are shown and when they fail the command.
struct ReportFlags: ParsableArguments {
    enum Format: String, OutputFormat {
        case terminal, json, jsonl, html, markdown, sarif, junit, prometheus
    }

    enum Color: String, CaseIterable, ExpressibleByArgument {
        case auto, always, never
    }

    @OptionGroup var output: OutputFlags<Format>

    var format: Format { output.format }

    @Option(
        name: .customLong("report"),
        parsing: .singleValue,
        help: ArgumentHelp("Also write a report to a file. Repeatable.", valueName: "format=file"),
        completion: Completions.reports
    )
    var reports: [String] = []

    @Option(
        help: ArgumentHelp("Save a snapshot, without passwords, for offline analysis.", valueName: "file.rcd"),
        completion: Completions.snapshot
    )
    var save: String?

    @Option(
        help: ArgumentHelp(
            "Exit with status 1 for findings of at least this severity: notice, warning, error, critical.",
            valueName: "severity"
        )
    )
    var failOn: Severity = .error

    @Option(help: ArgumentHelp("Use colour: auto, always, never.", valueName: "when"))
    var color: Color = .auto

    @Flag(name: .shortAndLong, help: "Show all evidence, all rules, and how long each node took.")
    var verbose = false

    @Flag(help: "Show one line for each root cause, the verdict and the next step.")
    var brief = false

    @OptionGroup var languageFlags: LanguageFlags

    func validate() throws {
        guard !(brief && verbose) else { throw ValidationError("--brief and --verbose can't be combined") }
    }

    /// Parses and validates `--report`; call it before querying nodes, to fail early.
    func files() throws -> [(format: Format, path: String)] { try ReportFile.parse(reports) }
}

extension Severity: ExpressibleByArgument {}
