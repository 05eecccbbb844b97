import ArgumentParser
import ClusterModel
import Reports

/// The help of a command: examples first, then its options in groups.
///
/// The argument parser's own page breaks examples in the middle, and begins with some thirty options for connections.
struct HelpPage {
    private static let column = 26

    private let path: [String]
    private let type: any ParsableCommand.Type
    private let sheet: HelpDump.Command
    private let terminal = TerminalStyle.detect(1)
    private var width: Int { terminal.width }

    init(_ path: [String], type: any ParsableCommand.Type) throws {
        self.path = path
        self.type = type
        sheet = try HelpDump.of(type)
    }

    /// Returns the command that `help COMMAND` or `COMMAND --help` refers to, with its path; nil for other arguments.
    static func requestedCommand(in arguments: [String]) -> (path: [String], type: any ParsableCommand.Type)? {
        let given = arguments.prefix { $0 != "--" }
        guard given.first == "help" || given.contains("--help") else { return nil }
        var path = ["rcdoctor"]
        var type: any ParsableCommand.Type = RCDoctor.self
        for word in given.drop(while: { $0 == "help" }) {
            let next = type.configuration.subcommands.first { $0.configuration.commandName == word }
            guard let next else {
                // A misspelt command gets a suggestion instead of a page.
                if !word.hasPrefix("-"), !type.configuration.subcommands.isEmpty { return nil }
                break
            }
            path.append(word)
            type = next
        }
        return (path, type)
    }

    var text: String {
        let name = path.joined(separator: " ")
        var text = (sheet.abstract ?? "") + "\n"
        text += "\n\(style("Usage"))  \(name)\(usage)\n"
        if let discussion = sheet.discussion { text += "\n\(discussion)\n" }
        text += commands
        text += sections.filter { !HelpDump.sharedGroups.contains($0) }.map(options).joined()
        if case let shared = HelpDump.sharedGroups.filter(sections.contains), !shared.isEmpty {
            text += "\n\(style("Shared options")) (see rcdoctor help options)\n"
            text += TerminalText.paragraph(shared.joined(separator: ", "), indent: 2, width: width)
        }
        if !children.isEmpty { text += "\n\(name) COMMAND --help shows the options of a command.\n" }
        if path.count == 1 { text += "rcdoctor help options shows the shared options, such as passwords and TLS.\n" }
        return text
    }

    /// The page of `rcdoctor help options`.
    static func sharedOptions() throws -> String {
        // The scan command has all shared groups.
        let page = try HelpPage([], type: ScanCommand.self)
        return "Options that several commands share. The help of a command names its groups.\n"
            + HelpDump.sharedGroups.map(page.options).joined()
    }

    private var usage: String {
        if !children.isEmpty { return " COMMAND" }
        let shown = (sheet.arguments ?? []).filter(\.shouldDisplay)
        let positional = shown.filter(\.isPositional).map { argument in
            let name = Self.placeholder(argument)
            // A name with spaces already lists several values, so it needs no ellipsis or brackets.
            if name.contains(" ") { return name }
            let whole = name + (argument.isRepeating ? "..." : "")
            return argument.isOptional ? "[\(whole)]" : whole
        }
        return ([" [OPTIONS]"] + positional).joined(separator: " ")
    }

    private var children: [HelpDump.Command] {
        (sheet.subcommands ?? []).filter { ($0.shouldDisplay ?? true) && $0.commandName != "help" }
    }

    private var commands: String {
        var left = children
        var text = ""
        for group in type.configuration.groupedSubcommands {
            let names = group.subcommands.map { $0.configuration.commandName }
            text += section(group.name, commands: left.filter { names.contains($0.commandName) })
            left.removeAll { names.contains($0.commandName) }
        }
        return text + section("Commands", commands: left)
    }

    private func section(_ title: String, commands: [HelpDump.Command]) -> String {
        guard !commands.isEmpty else { return "" }
        return "\n\(style(title))\n"
            + commands.map { command in
                TerminalText.entry(
                    command.commandName,
                    text: command.abstract ?? "",
                    indent: 2,
                    column: 11,
                    width: width
                )
            }.joined()
    }

    private var shownArguments: [HelpDump.Argument] {
        let arguments = sheet.arguments ?? []
        // The entry for `--host` also covers `--no-host`.
        let negations = arguments.flatMap { $0.names ?? [] }.map { "no-\($0.name)" }
        let omitted = Set(negations + ["help", "version"])
        return arguments.filter { argument in
            argument.shouldDisplay && !(argument.names ?? []).contains { omitted.contains($0.name) }
        }
    }

    /// The titles of the command's groups of arguments; its own come first.
    private var sections: [String] {
        let titles = shownArguments.map(\.section)
        return (["Arguments", "Options"].filter(titles.contains) + titles).withoutDuplicates
    }

    private func options(in section: String) -> String {
        "\n\(style(section))\n" + shownArguments.filter { $0.section == section }.map(entry).joined()
    }

    /// `file.rcd` is what a shell completes; the help shows FILE.
    private static func placeholder(_ argument: HelpDump.Argument) -> String {
        (argument.valueName ?? "value").replacing(".rcd", with: "").uppercased()
    }

    private func entry(_ argument: HelpDump.Argument) -> String {
        let value = Self.placeholder(argument)
        let names = (argument.names ?? []).map(\.text).sorted { $0.count < $1.count }.joined(separator: ", ")
        let label = argument.isPositional ? value : argument.kind == "option" ? "\(names) \(value)" : names
        var abstract = argument.abstract ?? ""
        if argument.kind == "option", let standard = argument.defaultValue {
            abstract += " Default: \(standard.hasSuffix(".0") ? String(standard.dropLast(2)) : standard)."
        }
        // A long name has a line of its own, so that all texts begin in one column.
        guard label.count + 2 > Self.column else {
            return TerminalText.entry(label, text: abstract, indent: 2, column: Self.column, width: width)
        }
        return "  \(label)\n" + TerminalText.entry("", text: abstract, indent: 2, column: Self.column, width: width)
    }

    private func style(_ title: String) -> String { terminal.bold(title) }
}
