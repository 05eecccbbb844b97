import ArgumentParser
import Foundation

/// The argument parser's JSON description of a command and its subcommands.
struct HelpDump: Decodable {
    struct Command: Decodable {
        let commandName: String
        let abstract: String?
        let discussion: String?
        let shouldDisplay: Bool?
        let subcommands: [Command]?
        let arguments: [Argument]?
    }

    struct Argument: Decodable {
        struct Name: Decodable {
            let kind: String
            let name: String

            var text: String { (kind == "long" ? "--" : "-") + name }
        }

        let kind: String
        let shouldDisplay: Bool
        let sectionTitle: String?
        let isOptional: Bool
        let isRepeating: Bool
        let names: [Name]?
        let valueName: String?
        let defaultValue: String?
        let abstract: String?
        let discussion: String?

        var isPositional: Bool { kind == "positional" }
        var section: String { isPositional ? "Arguments" : sectionTitle ?? "Options" }
    }

    /// The titles of the option groups that several commands share, which the help and the manual list only once.
    static let sharedGroups = [
        "Connection", "Containers", "Hosts", "Report", "Rules", "Traffic", "Application", "Snapshot",
    ]

    let command: Command

    static func of(_ command: any ParsableCommand.Type) throws -> Command {
        try JSONDecoder().decode(HelpDump.self, from: Data(command._dumpHelp().utf8)).command
    }
}
