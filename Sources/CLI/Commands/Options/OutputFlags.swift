import ArgumentParser
import Foundation

/// The formats in which a command can print its result.
protocol OutputFormat: RawRepresentable<String>, CaseIterable, ExpressibleByArgument, Sendable {
    static var terminal: Self { get }
    static var json: Self { get }
}

extension OutputFormat {
    static var names: String { allCases.map(\.rawValue).joined(separator: ", ") }
}

enum BasicFormat: String, OutputFormat {
    case terminal, json
}

/// A command whose result ``Program`` writes to the file of `-o`, if one is given.
protocol ResultCommand: AsyncParsableCommand {
    associatedtype Format: OutputFormat
    var output: OutputFlags<Format> { get }
}

extension ResultCommand {
    var outputFile: String? { output.file }
}

/// A command that prints a report.
protocol ReportCommand: ResultCommand where Format == ReportFlags.Format {
    var flags: ReportFlags { get }
}

extension ReportCommand {
    var output: OutputFlags<ReportFlags.Format> { flags.output }
}

/// The options `--format`, `--json` and `-o`.
struct OutputFlags<Format: OutputFormat>: ParsableArguments {
    @Option(
        name: .customLong("format"),
        help: ArgumentHelp("Output format: \(Format.names).", valueName: "format")
    )
    var namedFormat: Format?

    @Flag(help: "Short for --format json.")
    var json = false

    @Option(
        name: [.customShort("o"), .customLong("output")],
        help: ArgumentHelp("Write the result to a file; its extension sets the default format.", valueName: "file"),
        completion: .file()
    )
    var path: String?

    /// Nil for standard output.
    var file: String? { path == "-" ? nil : path }

    var format: Format { requestedFormat ?? .terminal }

    /// Nil if neither an option nor the file name selects a format.
    var requestedFormat: Format? {
        if json { return .json }
        let suffix = file.map { URL(fileURLWithPath: $0).pathExtension }
        return namedFormat ?? suffix.flatMap { Format(rawValue: $0 == "md" ? "markdown" : $0) }
    }

    func validate() throws {
        if json, let namedFormat, namedFormat != .json {
            throw ValidationError("--json and --format \(namedFormat.rawValue) can't be combined")
        }
        guard let file else { return }
        // In kubectl, -o selects the format.
        if Format(rawValue: file) != nil { throw ValidationError("-o takes a file name. Use --format \(file)") }
        if file.hasSuffix(".rcd") { throw ValidationError("-o does not write snapshots. Use scan --save \(file)") }
    }
}
