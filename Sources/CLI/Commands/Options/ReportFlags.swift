import ArgumentParser
import Foundation
import RuleFormat

/// How results are shown and when they fail the command.
struct ReportFlags: ParsableArguments {
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case terminal, json, jsonl, html, markdown, sarif, junit, prometheus

        static let names = allCases.map(\.rawValue).joined(separator: ", ")
    }

    enum Color: String, CaseIterable, ExpressibleByArgument {
        case auto, always, never
    }

    @Option(help: ArgumentHelp("Print the result as \(Format.names).", valueName: "format"))
    var format: Format = .terminal

    @Option(
        name: .customLong("report"),
        parsing: .singleValue,
        help: ArgumentHelp("Also write a report to a file. Repeatable.", valueName: "format=file"),
        completion: Completions.reports
    )
    var reports: [String] = []

    @Option(
        help: ArgumentHelp("Save a snapshot, for later or elsewhere. It holds no passwords.", valueName: "file.rcd"),
        completion: Completions.snapshot
    )
    var save: String?

    @Option(
        help: ArgumentHelp(
            "Exit with 1 for findings of at least this severity: notice, warning, error, critical.",
            valueName: "severity"
        )
    )
    var failOn: Severity = .error

    @Option(help: ArgumentHelp("Use colour: auto, always, never.", valueName: "when"))
    var color: Color = .auto

    @Flag(name: .shortAndLong, help: "Show all evidence, all rules, and how long each node took.")
    var verbose = false

    @Flag(help: "Show the verdict and one line for each finding.")
    var brief = false

    @OptionGroup var languageFlags: LanguageFlags

    func validate() throws {
        guard !(brief && verbose) else { throw ValidationError("--brief and --verbose can't be combined") }
    }

    /// Parses and validates `--report`; call it before querying nodes, to fail early.
    func files() throws -> [(format: Format, path: String)] {
        try reports.map { entry in
            let parts = entry.split(separator: "=", maxSplits: 1).map(String.init)
            guard parts.count == 2, let format = Format(rawValue: parts[0]) else {
                throw CommandError(
                    .usage,
                    "--report expects FORMAT=FILE with one of the formats \(Format.names), not '\(entry)'"
                )
            }
            try ReportFile.requireReplaceable(parts[1])
            return (format, parts[1])
        }
    }
}

extension Severity: ExpressibleByArgument {}
